import { describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

type Run = (line: string) => Promise<{ stderr: string; exit: number }>;

/** A host with a directory named `web`, a file named `notes` and a context named `prod`. */
async function prepareHost(): Promise<Run> {
  const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'file-errors'));
  await runCommand(lab, 'swarm-manager', 'mkdir web; echo hello > notes; docker context create prod');
  return async (line) => {
    const { stderr, exit } = await runCommand(lab, 'swarm-manager', line);
    return { stderr, exit };
  };
}

const run: Run = async (line) => (await prepareHost())(line);

describe('the docker client', () => {
  // These messages are those of client 28.2.2.
  it.each([
    ['docker context import copy web', 'read web: is a directory'],
    ['docker context import copy notes/x', 'open notes/x: not a directory'],
    ['docker context import prod missing', 'context "prod" already exists'],
    ['docker context export prod missing/x', 'open missing/x: no such file or directory'],
    ['docker context export prod notes/x', 'open notes/x: not a directory'],
    ['docker cp box:/etc/hostname notes/x', 'stat /root/notes/x: not a directory'],
    ['docker save -o web alpine', 'failed to save image: cannot write to a directory'],
    ['docker save -o notes/x alpine', 'failed to save image: invalid output path: stat notes: not a directory'],
  ])('names the path that `%s` cannot use', async (line, message) => {
    expect(await run(line)).toEqual({ stderr: `${message}\n`, exit: 1 });
  });

  it.each([
    'docker build -q --iidfile $P app',
    'docker compose -f app/compose.yaml config -o $P',
    'docker compose -f $P config',
    'docker compose -f app/compose.yaml --env-file $P config',
    'docker config create settings $P',
    'docker context export prod $P',
    'docker context import copy $P',
    'docker create --cidfile $P alpine',
    'docker create --env-file $P alpine',
    'docker create --security-opt seccomp=$P alpine',
    'docker export -o $P box',
    'docker import $P',
    'docker load -i $P',
    'docker save -o $P alpine',
    'docker stack config -c $P',
    'docker swarm ca --rotate --ca-cert $P',
  ])('fails in an ordinary way when `%s` gets a path that it cannot use', async (line) => {
    const onHost = await prepareHost();
    await onHost(`mkdir app; echo 'FROM alpine' > app/Dockerfile; ln -s loop loop
      echo 'services: { web: { image: alpine } }' > app/compose.yaml; docker create -q --name box alpine`);
    for (const path of ['web', 'notes/x', 'missing/x', 'loop', 'x'.repeat(300)]) {
      const { stderr, exit } = await onHost(`P=${path}; ${line}`);
      expect([1, 125], `${path}: ${stderr}`).toContain(exit);
      // Docker's own message about an output directory has no path.
      expect(stderr).toMatch(new RegExp(`${path.replace('/x', '')}|cannot write to a directory`));
      expect(stderr).toMatch(/director|links|too long|file exists|ID file found|couldn't find/);
    }
  });

  it.each([
    ['DOCKER_CONFIG=/root/notes docker context create other', /^open \/root\/notes\/.*: not a directory\n$/],
    ['mkdir ~/.docker/config.json; docker context use prod', /^open \/root\/.docker\/config.json: is a directory\n$/],
    ['rm -r ~/.docker/contexts/meta; touch ~/.docker/contexts/meta; docker context ls', /meta: not a directory\n$/],
    [
      'docker run -q --name box alpine sh -c "mkdir /data; touch /data/a"; mkdir web/a; docker cp box:/data/. web',
      /\/root\/web.*directory\n$/,
    ],
  ])('says where `%s` failed', async (line, message) => {
    expect(await run(line)).toEqual({ stderr: expect.stringMatching(message) as string, exit: 1 });
  });

  it.each(['docker load <&-', 'docker ps >&-'])('reports the closed stream in `%s`', async (line) => {
    expect(await run(line)).toEqual({ stderr: 'docker: Bad file descriptor\n', exit: 1 });
  });

  it.each([
    'docker run -i alpine cat <&-',
    'docker run -i alpine cat 0>log',
    'docker run -d --name box alpine sleep 600; docker exec -i box cat <&-',
    'docker create -i --name box alpine cat; docker start -ai box <&-',
  ])("ends the container's input when `%s` cannot read its own", async (line) => {
    const onHost = await prepareHost();
    await onHost('docker pull alpine');
    expect(await onHost(line)).toEqual({ stderr: '', exit: 0 });
  });

  it('leaves stray files and folders out of the list of contexts', async () => {
    const listed = await run('cd ~/.docker/contexts/meta; touch stray; mkdir empty; docker context ls');
    expect(listed).toEqual({ stderr: '', exit: 0 });
  });

  it.each([
    ['{', 'invalid JSON'],
    ['null', 'cannot find docker endpoint in context'],
    ['{"Endpoints":{"docker":{"Host":3}}}', 'cannot find docker endpoint in context'],
    ['{"Name":3,"Endpoints":{"docker":{"Host":"tcp://a:1"}}}', 'Name is not a string'],
    ['{"Metadata":{"Description":[]},"Endpoints":{"docker":{"Host":"tcp://a:1"}}}', 'Description is not a string'],
  ])('reports the damaged context metadata %s', async (text, reason) => {
    const imported = await run(`echo '${text}' > meta.json; tar cf a.tar meta.json; docker context import copy a.tar`);
    expect(imported).toEqual({ stderr: `failed to read metadata: parsing meta.json: ${reason}\n`, exit: 1 });

    const listed = await run(
      `for d in ~/.docker/contexts/meta/*; do echo '${text}' > $d/meta.json; done; docker context ls`,
    );
    expect(listed.stderr).toMatch(new RegExp(`^failed to read metadata: parsing /root/.*/meta.json: ${reason}\n$`));
  });
});
