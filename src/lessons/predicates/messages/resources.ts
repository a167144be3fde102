import { text } from '../../../i18n/text.ts';

/** Messages about mounts, volumes, secrets, configs, networks and containers. */
export const resourceMessages = {
  // Mounts and volumes
  mounted: text('{S}의 {target}에 아직 {want|이/가} 마운트되지 않았어요.', "{S} doesn't mount {want} at {target} yet."),
  otherSource: text(
    '{S}의 {target}에 {want} 대신 {have|이/가} 마운트돼 있어요.',
    '{S} mounts {have} at {target}, not {want}.',
  ),
  stillMounted: text('{S|이/가} 아직 {V|을/를} 쓰고 있어요.', '{S} still uses {V}.'),
  file: text('{S}의 {target} 파일에 아직 {have|이/가} 없어요.', "{target} in {S} doesn't contain {have} yet."),
  noFile: text(
    '{V} 볼륨에 {have|이/가} 들어 있는 {target} 파일이 없어요.',
    'The {V} volume has no {target} that contains {have}.',
  ),
  absent: text('{H}에 {V} 볼륨이 없어요.', '{H} has no volume named {V}.'),
  volumes: text(
    '{V} 볼륨이 있는 호스트가 {have}대예요. {want|이어야/여야} 해요.',
    'The {V} volume is on {have|host/hosts}, but it should be on {want}.',
  ),
  noVolume: text('{V} 볼륨이 있는 호스트가 아직 없어요.', 'No host has a volume named {V} yet.'),
  bound: text('{H}에 {V|을/를} {target}에 마운트한 컨테이너가 없어요.', 'No container on {H} mounts {V} at {target}.'),
  unusedVolume: text('{H}에 {V} 볼륨을 쓰는 컨테이너가 없어요.', 'No container on {H} uses the {V} volume.'),
  // Secrets and configs
  noSecret: text('{V} 시크릿이 없어요.', "There's no secret named {V}."),
  secretLeft: text('{V} 시크릿이 아직 있어요.', 'The secret {V} still exists.'),
  noConfig: text('{V} 컨피그가 없어요.', "There's no config named {V}."),
  configText: text('{V} 컨피그의 내용에 {have|이/가} 없어요.', "The config {V} doesn't contain {have}."),
  inEnv: text(
    '{S}의 환경 변수 {what}에 비밀번호가 그대로 보여요.',
    '{S} exposes a password in the environment variable {what}.',
  ),
  otherPassword: text(
    '{what} 때문에 {S|이/가} 정해 둔 비밀번호를 쓰지 않아요.',
    '{what} makes {S} ignore the password you gave it.',
  ),
  // Networks and containers
  noNetwork: text('{N} 네트워크가 없어요.', "There's no network named {N}."),
  network: text(
    '{N} 네트워크의 {what|이/가} {have|이에요/예요}. {want|이어야/여야} 해요.',
    "The {N} network's {what} is {have}, but it should be {want}.",
  ),
  noSubnet: text('{N} 네트워크에 아직 서브넷이 없어요.', 'The {N} network has no subnet yet.'),
  joined: text('{S|이/가} 아직 {N} 네트워크에 연결되지 않았어요.', "{S} isn't attached to the {N} network yet."),
  noVip: text('{N} 네트워크에 {S}의 VIP가 없어요.', '{S} has no virtual IP on the {N} network.'),
  together: text(
    '{S|과/와} {name|이/가} 둘 다 {N} 네트워크에 있어요. 서로 다른 네트워크로 분리하세요.',
    "{S} and {name} are both on the {N} network, but they shouldn't share one.",
  ),
  apart: text('{S|과/와} {name|이/가} 함께 쓰는 네트워크가 없어요.', "{S} and {name} don't share a network yet."),
  noContainer: text('{H}에서 실행 중인 {V} 컨테이너가 없어요.', 'No container named {V} is running on {H}.'),
  notAttached: text(
    '오버레이 네트워크에 연결된 {V} 컨테이너가 아직 없어요.',
    'No container named {V} is attached to an overlay network yet.',
  ),
  // The voting app's database
  votes: text('{S}에 저장된 표가 {have}개예요. {n}개가 필요해요.', '{S} holds {have|vote/votes}, and you need {n}.'),
  noVotes: text('{S}에 저장된 표가 아직 없어요.', 'No vote is stored in {S} yet.'),
  notOutlived: text(
    '{S}의 컨테이너가 교체된 뒤에도 표가 남는지 아직 확인하지 못했어요.',
    "No vote has survived the replacement of {S}'s container yet.",
  ),
  shut: text('비밀번호 {want|으로/로} {S}에 접속할 수 없어요.', "{S} doesn't accept the password {want}."),
};
