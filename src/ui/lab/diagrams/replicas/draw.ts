import type { ReplicasDetails } from '../../../../lab/details/replicas.ts';
import { replicasDiagramWords } from '../../../words/sections.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture } from '../../map/model/picture.ts';
import { plainPicture, separateSwarms } from '../../map/model/plain-picture.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import { aboutTask } from '../../why/subjects.ts';
import type { Diagram } from '../diagram.ts';
import { bannerOf, isJob, serviceChoices, slotLinks } from './banner.ts';
import { focusOf, type Focus } from './focus.ts';
import { detailOf, heartbeatOf, isSilent, tasksOn } from './host.ts';
import { ruleOf } from './rules.ts';
import { sentenceWithoutServices } from './standalone.ts';
import { batchOf, sentenceOf } from './story.ts';

/** The pixels that a window 720 high has for a host's tasks, and what each other part takes from them. */
const space = { tasks: 196, line: 28, secondHeader: 24, narrow: 60, paths: 84 };

/** What the spec wants, what the manager believes, and what really runs. */
export const draw: Diagram<ReplicasDetails> = (scene) => {
  const { view, hosts, step, locale, t } = scene;
  const w = replicasDiagramWords[locale];
  const services = Object.values(view.swarm?.services ?? {});
  if (services.length === 0)
    return {
      ...plainPicture(view, hosts, t),
      sentence: sentenceWithoutServices(view, hosts, w),
    };

  const present = focusOf(scene, services, w);
  const hasStrip = view.visitors !== undefined && view.visitors.state !== 'waiting';
  // The visitors' paths take so much room that they would hide more tasks than these, or their health checks.
  const hasPaths =
    hasStrip &&
    services.reduce((n, { desired }) => n + desired, 0) <= 2 * hosts.length &&
    !Object.values(view.containers).some(({ health }) => health);
  const batch = hasPaths ? undefined : batchOf(present);
  const early = step !== undefined && step < 3 ? (batch?.tasks ?? []) : [];
  const focus = beforeStart(present, early);
  const above = [...separateSwarms(hosts, t), ...serviceChoices(focus, services)];
  const hasSecondHeader = hosts.some(({ trouble, availability }) => trouble ?? availability?.glyph);
  const room =
    space.tasks -
    (above.length + ruleOf(focus, false).length) * space.line -
    (hosts.length > 3 ? space.narrow : hasSecondHeader ? space.secondHeader : 0) -
    (hasPaths ? space.paths : hasStrip ? space.line : 0);
  const detail = detailOf(focus, room);
  const isCompared = detail.isRoomy && !hasStrip && hosts.length <= 3 && hosts.some((host) => isSilent(focus, host));
  const hostOf = (host: HostRow): HostPicture => ({
    tiers: [tasksOn(focus, host, detail, early), heartbeatOf(focus, host, isCompared)],
  });
  const { id, name } = focus.service;
  const pending = present.wanted.find(({ task }) => task?.state === 'pending');
  const assigning =
    step === undefined ? [] : focus.wanted.filter((row) => batch?.tasks.some((each) => each.id === row.id));
  return {
    above: [...above, bannerOf(focus)],
    below: ruleOf(focus, detail.size === 'large'),
    hosts: Object.fromEntries(hosts.map((host) => [host.name, hostOf(host)])),
    tiers: [{}, {}],
    links: hasPaths || isJob(focus.service) ? [] : slotLinks(focus, assigning),
    hasLinksAbove: !hasPaths,
    hasVisitorPaths: hasPaths,
    sentence: sentenceOf(present),
    question: pending ? aboutTask(pending) : { question: { about: 'service', id }, name },
    event: batch?.event,
  };
};

/** The service as it was before some of its tasks had started. */
const beforeStart = (focus: Focus, tasks: readonly TaskRow[]): Focus => ({
  ...focus,
  service: {
    ...focus.service,
    running: focus.service.running - tasks.filter(({ task }) => task!.state === 'running').length,
  },
  wanted: focus.wanted.map((row) =>
    tasks.includes(row) ? { ...row, glyph: 'pending', task: { ...row.task!, state: 'pending' } } : row,
  ),
});
