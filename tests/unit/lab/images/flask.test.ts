import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

const files = {
  'app.py': `from flask import Flask, jsonify, request
from redis import Redis, RedisError

site = Flask(__name__)
store = Redis(host='store', port=6379)


@site.route('/')
def visits():
    try:
        return 'Visit no. {}\\n'.format(store.incr('visits'))
    except RedisError as error:
        return f'{error}\\n', 503


@site.route('/greet/<name>', methods=['GET', 'POST'])
def greet(name):
    return jsonify(name=name, times=int(request.args.get('times', 1)), via=request.method)


if __name__ == "__main__":
    site.run(host="0.0.0.0", port=8000)
`,
  Dockerfile: `FROM python:3.12-alpine
RUN pip install flask redis
WORKDIR /site
COPY . .
CMD ["python", "app.py"]
`,
};

it('a tutorial’s application with Flask and Redis runs as a service', async () => {
  const hosts = [{ name: 'one', address: '192.168.99.101' }];
  const lab = createLab(headerOf({ hosts, swarm: ['one'] }, 'flask'));
  const type = async (line: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(lab, 'one', line);
    return stdout + stderr;
  };
  for (const [path, content] of Object.entries(files))
    lab.input({ type: 'file.write', host: 'one', path: `/root/web/${path}`, content });
  await type('docker build -q -t web web; docker network create -d overlay back');
  await type('docker service create --name web --network back -p 8000:8000 web');
  expect(await type('curl -s -w "%{http_code}" localhost:8000')).toBe(
    'Error -2 connecting to store:6379. Name or service not known.\n503',
  );
  await type('docker service create --name store --network back redis:alpine');
  expect(await type('curl -s localhost:8000; curl -s localhost:8000')).toBe('Visit no. 1\nVisit no. 2\n');
  expect(await type('curl -s "localhost:8000/greet/Ann?times=3"')).toBe('{"name":"Ann","times":3,"via":"GET"}\n');
  expect(await type('curl -s -o /dev/null -w "%{http_code}" localhost:8000/none')).toBe('404');
  expect(await type('docker service logs web')).toMatch(/"GET \/none HTTP\/1\.1" 404 -\n/);
});
