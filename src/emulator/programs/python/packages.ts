import type { Process, Program } from '../../host/index.ts';
import { load, millisecond, type Co } from '../../sim/index.ts';
import { standIn, textOf } from '../languages/stand-in.ts';
import { main as notEmulated } from '../not-emulated.ts';
import { Exit, readOptions } from '../shared/options.ts';

export const interpreter = () => import('./index.ts');

export const pythonVersion = (self: Process): string => self.env.get('PYTHON_VERSION') ?? '3.12.12';

/** Programs of packages, with their default ports. */
const programsOf: Readonly<Record<string, readonly (readonly [name: string, port: number])[]>> = {
  flask: [['flask', 5000]],
  gunicorn: [['gunicorn', 8000]],
  uvicorn: [['uvicorn', 8000]],
  'uvicorn[standard]': [['uvicorn', 8000]],
  'fastapi[standard]': [['fastapi', 8000]],
};

/** Programs of popular packages that only say that they aren't emulated. */
const refusedOf: Readonly<Record<string, string>> = {
  ansible: 'ansible ansible-playbook ansible-galaxy',
  awscli: 'aws',
  django: 'django-admin',
  httpie: 'http',
  supervisor: 'supervisord supervisorctl',
  waitress: 'waitress-serve',
};

/** The same for packages whose program has their own name. */
const namesakes =
  `alembic black celery certbot coverage daphne docker-compose flake8 glances hypercorn ipython jupyter locust
  mkdocs mypy pipenv pipx poetry pylint pytest rq ruff scrapy streamlit tox uv uwsgi virtualenv yamllint yq`.split(
    /\s+/,
  );

/** `gunicorn -b 0.0.0.0:80 app:app`, `flask run --port 80`, `uvicorn main:app --port 80`. */
export const serverProgram = (name: string, usual?: number): Program =>
  function* (self) {
    const words = self.argv.slice(1).join(' ');
    const [, given = name === 'flask' ? self.env.get('FLASK_RUN_PORT') : undefined] =
      /(?:--port|-p|-b|--bind)[= ](?:\S*:)?(\d+)/.exec(words) ?? [];
    const port = given === undefined ? usual : Number(given);
    const [, asked = self.env.get('FLASK_APP') ?? 'app'] =
      /(?:--app|-A)[= ](\S+)/.exec(words) ?? /(\w+:\w+)/.exec(words) ?? [];
    const [module = '', application = 'app'] = asked.replace(/\.py\b/, '').split(':');
    const text = textOf(self, `${module}.py`);
    if (text !== undefined && port !== undefined && name !== 'uvicorn') {
      const { runApplication } = yield* load(interpreter);
      const [, host = self.env.get('FLASK_RUN_HOST') ?? '127.0.0.1'] = /(?:--host|-h)[= ](\S+)/.exec(words) ?? [];
      const debug = /--debug\b/.test(words) || /^(1|true)$/i.test(self.env.get('FLASK_DEBUG') ?? '');
      // Like other servers, it starts anyway, because most of these only tune it.
      for (const option of words.match(/(?<!\S)-[\w-]+/g) ?? [])
        if (!/^(-[pbAh]|--(port|bind|app|host|debug))$/.test(option))
          yield* self.printError(`${name}: ${option} is not emulated by Swarmbox and has no effect\n`);
      const serving = { name: application, host, port, debug };
      const status = yield* runApplication(self, self.resolve(`${module}.py`), text, serving);
      if (status !== undefined) return status;
    }
    return yield* standIn(self, { language: 'Python', name: `${name} ${words}`.trim(), text: '', port });
  };

/** `pip install`: records the names of packages, and installs the programs of some. */
export function* pipInstall(self: Process, [verb, ...args]: readonly string[]): Co<number> {
  if (verb === '--version') {
    yield* self.print(
      `pip 25.3 from /usr/local/lib/python3/site-packages/pip (python ${pythonVersion(self).replace(/\.\d+$/, '')})\n`,
    );
    return 0;
  }
  if (verb !== 'install') {
    yield* self.printError(`'pip ${verb ?? ''}' is not emulated by Swarmbox\n`);
    return 1;
  }
  const options = yield* readOptions(self, 'r|requirement= q|quiet', {
    args,
    command: 'pip install',
    status: 2,
    // Packages have no versions, dependencies or content here, so it doesn't matter where they come from or go.
    inert: `U|upgrade no-cache-dir|no-cache no-deps user t|target= prefix= i|index-url= extra-index-url= trusted-host= no-index
      f|find-links= timeout|default-timeout= break-system-packages disable-pip-version-check root-user-action=
      force-reinstall I|ignore-installed prefer-binary no-compile e|editable`,
  });
  const names = options.operands;
  for (const path of options.values('r')) {
    const text = textOf(self, path);
    if (text === undefined)
      throw new Exit(`ERROR: Could not open requirements file: [Errno 2] No such file or directory: '${path}'\n`);
    names.push(...text.split('\n').map((line) => line.replace(/#.*/, '').trim()));
  }
  const wanted = names.filter((name) => name !== '' && !name.startsWith('-'));
  if (wanted.length === 0) {
    yield* self.printError('ERROR: You must give at least one requirement to install (see "pip help install")\n');
    return 1;
  }
  const bare = wanted.map((name) => name.replace(/\s*(?:[=<>~!;@]).*$/, ''));
  for (const name of wanted) {
    if (!options.has('q')) yield* self.print(`Collecting ${name}\n`);
    yield* self.sleep(150 * millisecond);
  }
  const { files } = self.space;
  for (const name of bare) {
    files.writeFile(`/usr/local/lib/python3/site-packages/${name}/__init__.py`, '', { parents: true });
    const key = name.toLowerCase().replace(/\[.*/, '');
    for (const program of refusedOf[key]?.split(' ') ?? namesakes.filter((each) => each === key))
      files.writeProgram(`/usr/local/bin/${program}`, notEmulated);
    for (const [program, port] of programsOf[name.toLowerCase()] ?? [])
      files.writeProgram(`/usr/local/bin/${program}`, serverProgram(program, port));
  }
  if (!options.has('q'))
    yield* self.print(`Installing collected packages: ${bare.join(', ')}\nSuccessfully installed ${bare.join(' ')}\n`);
  return 0;
}
