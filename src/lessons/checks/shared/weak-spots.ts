import { text, type Text } from '../../../i18n/text.ts';
import type { DrillView, ServiceView, TaskView, View } from '../../../lab/index.ts';
import { sentence } from '../predicate.ts';
import { hostOf, repositoryOf, runningTasks, servicesOf, tasksOf } from './lookup.ts';

/* Why a site that has recovered from a drill lost orders or customers on the way. The view is that of the drill's end. */

export const weakSpotMessages = {
  weakAnonymous: text(
    '{service|은/는} 데이터를 {path}에 쓰는데, 그 경로에 이름 있는 볼륨이 없어서 새 태스크가 빈 상태로 시작했어요.',
    '{service} writes to {path}, where it has no named volume, so its new task started empty.',
  ),
  weakNoDatabase: text(
    '{service}에 `DB_HOST`가 없어서 태스크마다 주문을 자기 컨테이너에 보관했어요.',
    '{service} has no `DB_HOST`, so each task kept its orders in its own container.',
  ),
  weakMoved: text(
    '{service|이/가} {host|으로/로} 옮겨 갔는데, 볼륨은 원래 서버에 남아 있어요.',
    '{service} moved to {host}, but its volume stayed on the old server.',
  ),
  weakAlone: text(
    '{service}의 태스크가 하나뿐이어서, 교체되는 동안 응답할 태스크가 없었어요.',
    '{service} has only one task, so nothing answered while it was replaced.',
  ),
};

const replacementOf = (view: View, { name }: ServiceView, { openedAt = 0 }: DrillView): TaskView | undefined =>
  runningTasks(view, name).find(({ createdAt }) => createdAt > openedAt);

function isShopWithoutDatabase({ spec }: ServiceView): boolean {
  const { Image = '', Env = [] } = spec.TaskTemplate.ContainerSpec ?? {};
  return repositoryOf(Image) === 'demo/shop' && !Env.some((variable) => /^DB_HOST=./.test(variable));
}

/** Unless the shop keeps the orders itself, the service in the drill's focus is taken for the one that does. */
export function whyLost(view: View, report: DrillView): Text | undefined {
  const shop = servicesOf(view).find(isShopWithoutDatabase);
  if (shop) return sentence(weakSpotMessages.weakNoDatabase, { service: shop.name });
  const found = servicesOf(view).find(({ name }) => report.focus?.includes(name));
  const task = found && replacementOf(view, found, report);
  if (!task) return undefined;
  const service = found.name;
  const mounts = view.containers[task.containerId ?? '']?.mounts ?? [];
  const anonymous = mounts.find(({ Name = '' }) => /^[0-9a-f]{64}$/.test(Name));
  if (anonymous) return sentence(weakSpotMessages.weakAnonymous, { service, path: anonymous.Destination });
  const before = tasksOf(view, service).findLast(
    ({ slot, createdAt }) => slot === task.slot && createdAt <= report.openedAt!,
  );
  const hasMoved = mounts.some(({ Type }) => Type === 'volume') && before && before.nodeId !== task.nodeId;
  return hasMoved ? sentence(weakSpotMessages.weakMoved, { service, host: hostOf(view, task) ?? '' }) : undefined;
}

/** A service is to blame only if customers come to its port, or their error page names it. */
export function whyNoticed(view: View, report: DrillView, port: number): Text | undefined {
  const named = report.errorPage?.split(/[^\w-]+/) ?? [];
  const found = servicesOf(view).find(
    (each) =>
      each.desired === 1 &&
      each.spec.UpdateConfig?.Order !== 'start-first' &&
      (each.ports.some(({ PublishedPort }) => PublishedPort === port) ||
        named.some((name) => each.name === name || each.name.endsWith(`_${name}`))) &&
      replacementOf(view, each, report),
  );
  return found && sentence(weakSpotMessages.weakAlone, { service: found.name });
}
