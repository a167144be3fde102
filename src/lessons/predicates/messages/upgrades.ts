import { text } from '../../../i18n/text.ts';

/** Conditions and messages about upgrades. They aren't in `messages.ts`, which every lesson loads. */
export const upgradeMessages = {
  oneEngine: text('`{H}`의 엔진이 {want} 버전임', '`{H}` runs Engine {want}'),
  allEngines: text('모든 노드의 엔진이 {want} 버전임', 'Every node runs Engine {want}'),
  otherEngines: text('나머지 노드의 엔진도 모두 {want} 버전임', 'All the other nodes run Engine {want} too'),
  oldEngine: text('{H}의 엔진이 아직 {have} 버전이에요.', '{H} is still running Engine {have}.'),
  majority: text('아직 매니저의 과반이 실행 중이에요.', 'A majority of the managers are still running.'),
  stopped: text(
    '멈춘 매니저가 {have}대예요. {n}대여야 해요.',
    '{have|manager is/managers are} stopped, and you need {n}.',
  ),
  alive: text('`Ready`인 노드에서 `{S}`의 태스크 {n}개가 실행 중', '`{S}` is running {n} tasks on `Ready` nodes'),
  oneAlive: text('`Ready`인 노드에서 `{S}`의 태스크 1개가 실행 중', '`{S}` is running 1 task on a `Ready` node'),
  notAlive: text(
    '`Ready`인 노드에서 {S}의 태스크 {have}개가 실행 중이에요. {n}개여야 해요.',
    '{S} is running {have|task/tasks} on `Ready` nodes, but it should run {n}.',
  ),
};
