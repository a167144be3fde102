import type { Setting } from '../../../../lab/details/replicas.ts';
import { fill } from '../../../words/index.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { ServiceScene } from './service.ts';

/* What the latest update has changed. */

const mostSettings = 2;

/** A setting that no task shows. */
export const settingTag = (text: string): Shape => ({
  is: 'row',
  isOptional: true,
  shapes: [{ is: 'tag', icon: 'tools', tone: 'accent', text }],
});

const settingsOf = ({ service, details }: ServiceScene): readonly Setting[] =>
  details?.services[service.id]?.changes ?? [];

const isForce = ({ key }: Setting): boolean => key.endsWith('--force');

/** Whether `--force` was all that it had. */
export const isForced = (scene: ServiceScene): boolean =>
  settingsOf(scene).length > 0 && settingsOf(scene).every(isForce);

/** Names the settings of an update that has no new image to be told by, until one of its tasks is replaced. */
export function changesOf(scene: ServiceScene): Shape[] {
  const { service, wanted, w } = scene;
  const { state, completedAt = Infinity } = service.update ?? {};
  const settings = settingsOf(scene).filter((each) => !isForce(each));
  const isLatest =
    state === 'completed' &&
    completedAt >= (scene.since ?? 0) &&
    wanted.every(({ task }) => task && task.createdAt < completedAt);
  if (!isLatest || settings.length === 0 || settings.some(({ key }) => key === 'image')) return [];
  const texts = settings.map(({ key, value }) => code(key.replace(/^deploy\./, '') + (value ? `: ${value}` : '')));
  return [settingTag(fill(w.update.changed, { settings: listOf(texts, mostSettings) }))];
}
