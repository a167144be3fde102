import { describe, expect, it } from 'vitest';
import { cureOf, rehearse } from '../../../../src/features/rehearsal/model/index.ts';
import { deployed, quick, stackOf } from './stacks.ts';

const fileIn = (version: string): string => `# The shop
version: "${version}"
services:
  db:
    image: mariadb:11
    environment: { MARIADB_ROOT_PASSWORD: x }
    volumes: ["/srv/db:/var/lib/mysql"]
    deploy: { replicas: 2 }
`;

/** What Docker says to a stack file together with the lines of its cures. */
async function refusalOf(text: string, lines = ''): Promise<string | undefined> {
  const files = [...stackOf(text).files, { name: 'cure.yml', text: lines }];
  return (await rehearse({ name: 'shop', stack: { files }, ...quick })).refusal;
}

describe('the file with the cures', () => {
  it('has the version of the stack file, since Docker refuses files that differ in it', async () => {
    const { lines, commands } = cureOf((await deployed(fileIn('3.10'))).findings);
    expect(commands).toBeUndefined();
    expect(await refusalOf(fileIn('3.10'), lines)).toBeUndefined();
  });

  it('raises a version that lacks their keys', async () => {
    const { lines, commands } = cureOf((await deployed(fileIn('3.3'))).findings);
    expect(commands).toEqual(["sed -i.old '2s/3.3/3.8/' shop.yml    # these lines need a newer version"]);
    expect(await refusalOf(fileIn('3.8'), lines)).toBeUndefined();
  });

  it('quotes names of files and folders in its commands where a shell needs that', async () => {
    const text = `${fileIn('3.3')}  app:\n    image: registry.example.com/app:1\n    build: ./my app\n`;
    const { findings } = await rehearse({
      name: 'shop',
      stack: { files: [{ name: 'shop (1).yml', text }] },
      ...quick,
    });
    const commands = cureOf(findings).commands?.join('\n');
    expect(commands).toContain("'2s/3.3/3.8/' 'shop (1).yml' ");
    expect(commands).toContain("docker build -t registry.example.com/app:1 './my app' &&");
  });
});
