import { expect, it } from 'vitest';
import { addedOptionMutants, addedSettingMutants, secretsIn } from '../../mutation/added-options.ts';
import { lookalikeMutants } from '../../mutation/lookalikes.ts';
import type { TextMutant } from '../../mutation/text-mutants.ts';

const textsOf = (mutants: readonly TextMutant[]): string[] => mutants.map(({ text }) => text);

it('replaces a command with its lookalikes, and leaves the rest of the line', () => {
  expect(textsOf(lookalikeMutants('sleep 1; docker service ps web | head'))).toContain(
    'sleep 1; docker service inspect web | head',
  );
  expect(textsOf(lookalikeMutants('docker exec $(docker ps -q) nslookup tasks.api'))).toEqual(
    expect.arrayContaining(['nslookup tasks.api 2>&1 | cat', 'dig tasks.api']),
  );
});

it("adds a secret's value and a read-only mount to a command", () => {
  const secrets = secretsIn('printf k3y | docker secret create api_key -');
  expect(textsOf(addedOptionMutants('docker service create --mount source=a,target=/a nginx', secrets))).toEqual(
    expect.arrayContaining([
      'docker service create -e SETTING=k3y --mount source=a,target=/a nginx',
      'docker service create --mount source=a,target=/a,readonly nginx',
    ]),
  );
});

it('adds them to a stack file', () => {
  expect(textsOf(addedSettingMutants('  environment:\n    A: b\n  volumes:\n    - data:/data', ['k3y']))).toEqual([
    '  environment:\n    SETTING: k3y\n    A: b\n  volumes:\n    - data:/data',
    '  environment:\n    A: b\n  volumes:\n    - data:/data:ro',
  ]);
});
