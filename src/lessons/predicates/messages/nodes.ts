import { text } from '../../../i18n/text.ts';

/** Messages about hosts, nodes and the swarm itself. */
export const nodeMessages = {
  noSwarm: text('아직 스웜이 없어요.', "There's no swarm yet."),
  noNode: text('{H|이/가} 아직 스웜에 참가하지 않았어요.', "{H} hasn't joined the swarm yet."),
  role: text('{H|은/는} 아직 스웜의 {r|이/가} 아니에요.', "{H} isn't a swarm {r} yet."),
  ledByOther: text(
    '스웜의 매니저가 {H|이/가} 아니라 {holder|이에요/예요}.',
    "The swarm's manager is {holder}, not {H}.",
  ),
  otherRole: text(
    '{H|은/는} 지금 {have|이에요/예요}. {r|이어야/여야} 해요.',
    '{H} is a {have}, but it should be a {r}.',
  ),
  status: text(
    '노드 목록에서 {H|은/는} 아직 {want|이/가} 아니라 {have|이에요/예요}.',
    'The node list still shows {H} as {have}, not {want}.',
  ),
  node: text(
    '{H}의 {what|은/는} 지금 {have|이에요/예요}. {want|이어야/여야} 해요.',
    "{H}'s {what} is {have}, but it should be {want}.",
  ),
  noLabel: text('{H}에 아직 {want} 라벨이 없어요.', "{H} doesn't have the label {want} yet."),
  ready: text(
    '`Ready`인 노드가 {have}대예요. {n}대여야 해요.',
    '{have|node is/nodes are} `Ready`, but there should be {n}.',
  ),
  unnoticed: text(
    '{H|이/가} 목록에는 아직 정상으로 나오지만, 엔진이 멈췄거나 스웜을 떠났어요.',
    '{H} still looks fine in the list, but its engine has stopped or it has left the swarm.',
  ),
  rows: text(
    '노드 목록에 {H|이/가} {have}줄 있어요. {n}줄이어야 해요.',
    'The node list has {have|row/rows} for {H}, but it should have {n}.',
  ),
  stillListed: text('{H|이/가} 아직 노드 목록에 있어요.', '{H} is still in the node list.'),
  notListed: text('{H|이/가} 노드 목록에 없어요.', "{H} isn't in the node list."),
  sameNode: text('{H|이/가} 아직 새 노드로 참가하지 않았어요.', "{H} hasn't joined as a new node yet."),
  busy: text('{H}에 아직 태스크가 {have}개 남아 있어요.', '{H} still has {have|task/tasks}.'),
  managerCount: text(
    '매니저가 {have}대예요. {want|이어야/여야} 해요.',
    'The swarm has {have|manager/managers}, but it should have {want}.',
  ),
  managers: text(
    '매니저 {have}대 중 {r}대가 응답해요. {want|이어야/여야} 해요.',
    '{r} of {have|manager/managers} {r:is/are} reachable, but you need {want}.',
  ),
  powered: text('{H}의 전원이 아직 켜져 있어요.', '{H} is still powered on.'),
  engineRuns: text('{H}의 엔진을 아직 중지하지 않았어요.', "You haven't stopped the engine on {H} yet."),
  noRoom: text('{H}의 디스크가 아직 가득 차 있어요.', 'The disk on {H} is still full.'),
  noLeader: text('지금은 스웜에 리더가 없어요.', 'The swarm has no leader right now.'),
  leader: text('스웜에 아직 리더가 있어요.', 'The swarm still has a leader.'),
  sameLeader: text('아직 {H|이/가} 리더예요.', '{H} is still the leader.'),
  notLocked: text('{H|은/는} 잠겨 있지 않아요.', "{H} isn't locked."),
  cluster: text(
    '{path|은/는} 지금 {have|이에요/예요}. {want|이어야/여야} 해요.',
    'The {path} is {have}, but it should be {want}.',
  ),
  autolocked: text('자동 잠금이 아직 켜져 있어요.', 'Autolock is still on.'),
  unlocked: text('자동 잠금이 아직 꺼져 있어요.', 'Autolock is still off.'),
  unchanged: text('{path|이/가} 아직 그대로예요.', "The {path} hasn't changed yet."),
};
