import { expect, test } from 'vitest';
import { emulatorVersion } from '../../src/lab/index.ts';
import { createLab, replayLab, type Lab } from '../../src/library/index.ts';

function labOf(emulator: string): Promise<Lab> {
  const script = createLab().script();
  return replayLab({ ...script, header: { ...script.header, emulator } });
}

/** Whether the work succeeds in a script from before 0.7.0, and in one of today. */
async function outcomes(work: (lab: Lab) => Promise<{ exitCode: number }>): Promise<boolean[]> {
  const results = [];
  for (const emulator of ['0.6.0', emulatorVersion]) results.push((await work(await labOf(emulator))).exitCode === 0);
  return results;
}

const staysUp = (args: string): string => `docker run -d --name it ${args}; sleep 20; docker top it`;

test.each([
  [
    'an unset field of a health check has its default',
    `printf 'FROM nginx\\nHEALTHCHECK --interval=1s CMD true' | docker build -t checked -
    docker run -d --name it --health-cmd false checked; sleep 20; docker ps | grep starting`,
  ],
  [
    'an empty volume keeps its owner',
    'docker run -v vol:/home alpine chown 1000 /home; docker run -u 1000 -v vol:/home alpine touch /home/a',
  ],
  ['anybody can write to a tmpfs', 'docker run -u 1000 --tmpfs /home alpine touch /home/a'],
  [
    'a file in a closed folder can be read',
    'mkdir -m 700 /closed; touch /closed/a; docker run -u 1000 -v /closed:/closed alpine cat /closed/a',
  ],
  [
    'docker cp copies a secret',
    `echo hunter2 | docker secret create pw -; docker service create --secret pw --mode global nginx
    docker cp $(docker ps -q):/run/secrets/pw pw; grep hunter2 pw`,
  ],
  [
    'a file can be mounted on the folder for the first SQL statements',
    'touch init.sql; docker run -v ./init.sql:/docker-entrypoint-initdb.d postgres true',
  ],
  ['nginx gets the options after its image', staysUp('nginx -g "daemon off;"')],
  ['Redis ignores an option of Docker', staysUp('redis -p 6379:6379')],
  ['PostgreSQL ignores an option of Docker', staysUp('-e POSTGRES_PASSWORD=pw postgres --name db')],
  ['MySQL ignores an option of Docker', staysUp('-e MYSQL_ROOT_PASSWORD=pw mysql:5.7 -p 3306:3306')],
])('only before 0.7.0, %s', async (_, line) => {
  expect(await outcomes((lab) => lab.run(line))).toEqual([true, false]);
});

test('only before 0.7.0, a container that was run with --rm can be started after a power cut', async () => {
  const results = await outcomes(async (lab) => {
    await lab.run('docker run -d --rm --name it nginx');
    for (const on of [false, true]) await lab.inject({ type: 'power', host: 'swarm-manager', on });
    await lab.advance(30);
    return lab.run('docker start it');
  });
  expect(results).toEqual([true, false]);
});
