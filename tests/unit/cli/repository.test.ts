import { expect, it } from 'vitest';
import { repositoryAddress } from '../../../src/cli/repository.ts';

it.each([
  ['you/box', 'https://github.com/you/box'],
  ['github:you/box#main', 'https://github.com/you/box'],
  ['gitlab:you/group/box', 'https://gitlab.com/you/group/box'],
  ['bitbucket:you/box', 'https://bitbucket.org/you/box'],
  ['gist:1a2b', 'https://gist.github.com/1a2b'],
  ['git@git.example:you/box.git', 'https://git.example/you/box'],
  ['git+ssh://git@git.example:you/box.git', 'https://git.example/you/box'],
  ['ssh://git@git.example:2222/you/box.git', 'https://git.example/you/box'],
  ['git://git.example/you/box.git', 'https://git.example/you/box'],
  ['http://git.example:3000/you/box/', 'http://git.example:3000/you/box'],
  [{ url: 'git+https://me:secret@git.example/you/box.git?token=1' }, 'https://git.example/you/box'],
  [undefined, undefined],
  [{}, undefined],
  ['', undefined],
  ['../box', undefined],
  ['file:///srv/box.git', undefined],
])('the repository %j is at %s', (repository, address) => expect(repositoryAddress(repository)).toBe(address));
