import { describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/** Runs a command beside a directory named `web` and a file named `notes`. */
async function run(line: string): Promise<{ stderr: string; exit: number }> {
  const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'file-errors'));
  await runCommand(lab, 'swarm-manager', 'mkdir web; echo hello > notes; docker context create prod');
  const { stderr, exit } = await runCommand(lab, 'swarm-manager', line);
  return { stderr, exit };
}

describe('the docker client', () => {
  // These messages are those of client 28.2.2.
  it.each([
    ['docker context import copy web', 'read web: is a directory'],
    ['docker context import copy notes/x', 'open notes/x: not a directory'],
    ['docker context import prod missing', 'context "prod" already exists'],
    ['docker context export prod missing/x', 'open missing/x: no such file or directory'],
    ['docker context export prod notes/x', 'open notes/x: not a directory'],
  ])('names the path that `%s` cannot use', async (line, message) => {
    expect(await run(line)).toEqual({ stderr: `${message}\n`, exit: 1 });
  });

  it.each([
    ['DOCKER_CONFIG=/root/notes docker context create other', 'not a directory'],
    ['docker pull -q alpine; docker save -o web alpine', 'is a directory'],
    ['mkdir ~/.docker/config.json; docker context use prod', 'is a directory'],
  ])('reports the file error in `%s` as an ordinary failure', async (line, reason) => {
    expect(await run(line)).toEqual({ stderr: `${reason}\n`, exit: 1 });
  });

  it.each([
    ['{', 'invalid JSON'],
    ['null', 'cannot find docker endpoint in context'],
    ['{"Endpoints":{"docker":{"Host":3}}}', 'cannot find docker endpoint in context'],
  ])('reports the damaged context metadata %s', async (text, reason) => {
    const imported = await run(`echo '${text}' > meta.json; tar cf a.tar meta.json; docker context import copy a.tar`);
    expect(imported).toEqual({ stderr: `failed to read metadata: parsing meta.json: ${reason}\n`, exit: 1 });

    const listed = await run(
      `for d in ~/.docker/contexts/meta/*; do echo '${text}' > $d/meta.json; done; docker context ls`,
    );
    expect(listed.stderr).toMatch(new RegExp(`^failed to read metadata: parsing /root/.*/meta.json: ${reason}\n$`));
  });
});
