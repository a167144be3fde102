import { expect, onTestFinished, test, vi } from 'vitest';
import { convertProject } from '../../src/features/rehearsal/model/project/convert-project.ts';
import { finishedConversion } from '../../src/features/rehearsal/ui/state/draft.ts';
import { keptRehearsal } from '../../src/features/rehearsal/ui/state/saved-draft.ts';
import { RehearsalSession } from '../../src/features/rehearsal/ui/state/session.ts';
import { memoryStorage } from '../unit/ui/memory-storage.ts';

/* The rehearsal page's draft of a Compose project, in the form that version 2.1.0 stores. */

const project = `services:
  web: { build: ., volumes: ['./src:/app/src'] }
  cache: { image: 'redis:7', ports: ['127.0.0.1:6379:6379'] }
`;
const base = 'services:\n  web:\n    image: ghcr.io/team/shop-web:1\n';

function opened(choices: Record<string, string>) {
  const draft = {
    fileName: 'stack.yml',
    stack: `${base}    init: true\n`,
    texts: { 'compose.yaml': project, 'src/app.py': '' },
    compose: { directory: 'shop', files: [], profiles: [], registry: 'ghcr.io/team', choices, base },
  };
  vi.stubGlobal('sessionStorage', memoryStorage());
  onTestFinished(() => void vi.unstubAllGlobals());
  sessionStorage.setItem('swarmbox:rehearsal:3', JSON.stringify({ draft }));
  const session = new RehearsalSession((task, answer) => {
    if ('edited' in task) answer(convertProject(task, () => new Uint8Array()).answer);
    return () => undefined;
  }, keptRehearsal(''));
  session.open();
  return session.draft.value;
}

test('its choices and edits still count', () => {
  const draft = opened({ 'web.mount./app/src': 'image', 'cache.port.127.0.0.1:6379': 'unpublished' });
  expect(finishedConversion(draft)).toBeDefined();
  expect(draft.stack).toContain('init: true');
  expect(draft.stack).not.toContain('/app/src');
});

test('a decision that is gone is ignored, and one whose choice is gone is asked again', () => {
  const draft = opened({ 'web.gone': 'x', 'cache.port.127.0.0.1:6379': 'gone', 'web.mount./app/src': 'image' });
  expect(draft.conversion?.result).toMatchObject({ open: [{ ownId: 'cache.port.127.0.0.1:6379' }] });
  expect(draft.stack).not.toContain('/app/src');
});
