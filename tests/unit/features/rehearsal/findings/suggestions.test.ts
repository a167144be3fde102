import { describe, expect, it } from 'vitest';
import { rehearse } from '../../../../../src/features/rehearsal/model/index.ts';
import { deployed, quick, stackOf, suggestedFiles } from '../stacks.ts';

const fileIn = (version: string): string =>
  `version: "${version}"\nservices:\n  web: { image: "nginx:1.27", tmpfs: /run }\n`;

describe('a suggestion', () => {
  it.each([
    ['3.10', '3.10'],
    ['3.1', '3.8'],
  ])('for a file of version %s has version %s, since Docker refuses files that differ in it', async (own, version) => {
    const suggested = suggestedFiles((await deployed(fileIn(own))).findings);
    expect(suggested).toHaveLength(1);
    const files = [...stackOf(fileIn(version)).files, ...suggested];
    expect((await rehearse({ name: 'shop', stack: { files }, ...quick })).refusal).toBeUndefined();
  });
});
