import type { ReplicasDetails } from '../../../../lab/details/replicas.ts';
import { replicasDiagramWords } from '../../../words/sections/replicas-diagram.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture, Picture } from '../../map/model/picture.ts';
import { plainPicture, separateSwarms, workloadsOn } from '../../map/model/plain-picture.ts';
import { aboutTask } from '../../why/subjects.ts';
import type { Diagram } from '../diagram.ts';
import { eligibleServices, nothingInFocus } from '../focus.ts';
import { heartbeatOf, isSilent } from '../silence.ts';
import { workloadPicture } from '../workload.ts';
import { alertsOf } from './alerts.ts';
import { specsOf } from './banner.ts';
import { serviceScene, type ServiceScene } from './service.ts';
import { annotationOf } from './host.ts';
import { eventsOf } from './events.ts';
import { sentenceWithoutServices } from './standalone.ts';
import { batchOf, sentenceOf } from './story.ts';
import { servicesWith } from '../spec.ts';

/** What the spec wants, what the manager believes, and what really runs. */
export const draw: Diagram<ReplicasDetails> = (scene) => {
  const { view, hosts, locale, t } = scene;
  const w = replicasDiagramWords[locale];
  const services = Object.values(view.swarm?.services ?? {});
  if (services.length === 0)
    return {
      ...plainPicture(view, hosts, t),
      sentence: sentenceWithoutServices(view, hosts, w),
    };

  const eligible = eligibleServices(scene);
  if (eligible.length === 0) return workloadPicture(scene, nothingInFocus(scene), servicesWith(new Map(), scene));
  return pictureOf(serviceScene(scene, eligible, w));
};

function pictureOf(scene: ServiceScene): Picture {
  const { view, hosts, service, wanted, step, t } = scene;
  const hasStrip = view.visitors !== undefined && view.visitors.state !== 'waiting';
  // With more tasks than these, or with their health checks, the visitors' paths would be in the way.
  const hasPaths =
    hasStrip &&
    Object.values(view.swarm!.services).reduce((n, { desired }) => n + desired, 0) <= 2 * hosts.length &&
    !Object.values(view.containers).some(({ health }) => health);
  const batch = hasPaths ? undefined : batchOf(scene);
  const assigned = step !== undefined && step > 1 ? (batch?.tasks ?? []) : [];
  const isCompared = hosts.some((host) => isSilent(scene, host));
  const hostOf = (host: HostRow): HostPicture => ({
    tiers: [[workloadsOn(host, (each) => annotationOf(scene, each, assigned))]],
    shelf: heartbeatOf(scene, host, isCompared),
  });
  const specs = specsOf(scene);
  const pending = wanted.find(({ task }) => task?.state === 'pending');
  return {
    above: [...separateSwarms(hosts, t), ...servicesWith(specs, scene)],
    below: [...eventsOf(scene), ...alertsOf(scene)],
    hosts: Object.fromEntries(hosts.map((host) => [host.name, hostOf(host)])),
    specified: specs.size === 1 ? service.name : undefined,
    hasVisitorPaths: hasPaths,
    sentence: sentenceOf(scene),
    question: pending ? aboutTask(pending) : { question: { about: 'service', id: service.id }, name: service.name },
    event: batch?.event,
  };
}
