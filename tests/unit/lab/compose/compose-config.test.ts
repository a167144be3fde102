import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Variables } from '../../../../src/emulator/docker/compose/model/variables.ts';
import { Failure } from '../../../../src/emulator/docker/failure.ts';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';
import recorded from './compose-config.expected.json' with { type: 'json' };

type Files = Readonly<Record<string, string | undefined>>;

const host = 'swarm-manager';
const folder = '/root/My.App';
const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'config'));

/** Runs a line in a folder that has only these files. */
async function runWith(files: Files, line: string): Promise<{ stdout: string; stderr: string; exit: number }> {
  await runCommand(lab, host, `rm -rf ${folder}`);
  for (const [name, content = ''] of Object.entries(files))
    lab.input({ type: 'file.write', host, path: `${folder}/${name}`, content });
  const { stdout, stderr, exit } = await runCommand(lab, host, `cd ${folder}; ${line}`);
  return { stdout, stderr: stderr.replace(/time="[^"]*" /g, ''), exit };
}

/* compose-config.expected.json has the answers of Docker Compose 2.38.1, without the times of warnings. */
it.each(recorded.cases)('%#: docker compose $args', async ({ files, args, ...expected }) => {
  const project = typeof files === 'string' ? (recorded.projects as Record<string, Files>)[files] : files;
  expect(await runWith(project ?? {}, `docker compose ${args}`)).toEqual(expected);
});

it('says which flags are not emulated', async () => {
  const { stderr } = await runWith({ 'compose.yml': 'services: {}' }, 'docker compose config --no-interpolate');
  expect(stderr).toBe('docker compose config --no-interpolate is not emulated by Swarmbox\n');
});

describe('piped into docker stack deploy', () => {
  const withoutName = "sed '/^name:/d'";
  const deploy = (service: string, filter: string): ReturnType<typeof runWith> =>
    runWith(
      { 'compose.yml': `services:\n  db: {image: redis}\n  web: ${service}\n`, '.env': "TAG=1.25\nPASSWORD='a$b'\n" },
      `docker compose config | ${filter} | docker stack deploy -d -c - s`,
    );

  it.each([
    ['{image: nginx}', 'cat', '(root) Additional property name is not allowed'],
    ['{image: nginx, ports: ["80:80"]}', withoutName, 'services.web.ports.0.published must be a integer'],
    ['{image: nginx, depends_on: [db]}', withoutName, 'services.web.depends_on must be a list'],
    [
      '{image: nginx, deploy: {resources: {limits: {cpus: "0.5"}}}}',
      withoutName,
      'services.web.deploy.resources.limits.cpus must be a string',
    ],
  ])('%s is refused after %s', async (service, filter, message) => {
    expect(await deploy(service, filter)).toMatchObject({ stderr: `${message}\n`, exit: 1 });
  });

  it('brings the variables of .env into the stack, and names networks after the project', async () => {
    const service = '{image: "nginx:${TAG}", ports: ["80:80"], environment: [PASSWORD]}';
    const { stdout } = await deploy(service, `${withoutName} | sed '/published:/s/"//g'`);
    expect(stdout).toContain('Creating network myapp_default\n');
    const format = '{{with .Spec.TaskTemplate.ContainerSpec}}{{.Image}} {{.Env}}{{end}}';
    const spec = await runCommand(lab, host, `docker service inspect -f '${format}' s_web`);
    expect(spec.stdout).toMatch(/^nginx:1\.25\S* \[PASSWORD=a\$b\]\n$/);
  });
});

it('any text is interpolated or refused with a message, and doubled dollar signs are kept', async () => {
  const piece = fc.constantFrom(...'$ ${ } A B : - + ? = " \' \\ # \n'.split(' '));
  const variables = new Variables(
    (name) => (name === 'A' ? 'a' : undefined),
    () => undefined,
  );
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 10 }), (pieces) => {
      const text = pieces.join('');
      expect(variables.interpolate(text.replaceAll('$', '$$$$'))).toBe(text);
      for (const read of [() => variables.interpolate(text), () => variables.readEnvFile('.env', text)])
        try {
          read();
        } catch (error) {
          expect(error).toBeInstanceOf(Failure);
        }
    }),
    { seed: 31, numRuns: 300 },
  );
});
