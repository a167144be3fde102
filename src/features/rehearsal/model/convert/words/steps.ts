import { text } from '../../../../../i18n/text.ts';

/** What steps.sh prints. The shell fills in the values, so no Korean particle may depend on one. */
export const stepWords = {
  noContainers: text(
    '{project} 프로젝트의 컨테이너가 없어요. 앱이 내려가 있다면 먼저 띄우고, 다른 이름으로 돌고 있다면 COMPOSE_PROJECT_NAME을 지정해서 다시 변환하세요. 처음 설치하는 거라면 bash steps.sh install을 실행하고 계속하세요.',
    'The project {project} has no containers. If the app is down, start it first. If it runs under another name, set COMPOSE_PROJECT_NAME and convert again. For a first installation, run "bash steps.sh install" and go on.',
  ),
  privateFile: text(
    '{image} 이미지에 {file} 파일이 들어 있어서 푸시하지 않았어요. .dockerignore에 넣고 다시 빌드하세요. 앱이 이미지 안의 그 파일을 읽어야 하고 레지스트리에 올라가도 괜찮다면 pushable.txt에 그 경로를 적으세요.',
    'Nothing was pushed, because {image} contains {file}. Add that file to .dockerignore, and build again. If the app needs it in the image, and the registry may have it, add its path to pushable.txt.',
  ),
  ownFiles: text(
    '{name} 컨테이너가 마운트 밖에 쓴 파일이에요({count}개). 백업에는 들어가지만 스택에는 없어요.',
    "{name} has written these files outside its mounts ({count}). The backup will have them, but the stack won't:",
  ),
  lostVolume: text(
    '{name} 컨테이너의 {path} 폴더는 익명 볼륨인데, 스택에서는 빈 채로 시작해요. 데이터를 옮기려면 {service} 서비스의 volumes에 "- {path}" 항목을 넣고 다시 변환하세요. 없어도 되는 파일이라면 disposable.txt에 "{service} {path}" 한 줄을 적으세요.',
    '{name} has files in an anonymous volume at {path}, which the stack doesn\'t keep. To keep them, add "- {path}" to the volumes of {service} and convert again. To do without them, add the line "{service} {path}" to disposable.txt.',
  ),
  unhealthy: text(
    '{name} 컨테이너가 unhealthy 상태예요. Compose는 그냥 두지만 Swarm은 계속 종료시키니, 앱이나 헬스 체크부터 고치세요.',
    '{name} is unhealthy. Compose lets it run, but Swarm would keep killing it, so fix the app or its health check first.',
  ),
  narrowPorts: text(
    '{name} 컨테이너가 일부 포트({ports})를 자기 IP에서만 받는데, 스웜에서는 그 주소가 달라져요. 앱이 0.0.0.0에서 받도록 설정하세요. 공개하지 않은 포트라면 서비스에 "hostname: {service}" 한 줄을 넣어도 돼요. 앱을 다시 띄운 뒤 다시 변환하세요.',
    '{name} only listens on its own address for a port ({ports}), and a task has other addresses. Have the app listen on 0.0.0.0 or, unless the port is published, give the service "hostname: {service}". Then restart it, and convert again.',
  ),
  notInStack: text(
    '{name} 컨테이너가 실행 중인데 스택에는 {service} 서비스가 없어요. 그 서비스의 파일이나 프로필을 넣어 다시 변환하거나, 컨테이너를 멈추세요.',
    '{name} is running, but the stack has no service {service}. Convert again with its file or profile, or stop it.',
  ),
  notCreated: text(
    '스택에 필요한데 아직 없어요. DEPLOY.md의 앞 단계에서 만드세요: {name}',
    "The stack needs the {name}, which isn't here yet. Go back to the step of DEPLOY.md that creates it.",
  ),
  noDigest: text(
    '{service} 서비스의 이미지는 레지스트리의 다이제스트가 없어서 고정할 수 없어요. 태그가 지금 실행 중인 이미지를 가리키는지 확인하세요.',
    "The image of {service} has no digest from its registry, so it can't be held. Make sure that its tag still means the image that runs today.",
  ),
  missingVolume: text(
    '{name} 볼륨이 없어서 빈 채로 새로 만들어져요.',
    "The volume {name} doesn't exist, so it will start empty.",
  ),
  volumeInUse: text(
    '{name} 볼륨이 이미 있어서 덮어쓰지 않았어요. 필요한 데이터가 없는지 확인한 뒤 docker volume rm으로 지우세요.',
    'The volume {name} already exists, and a copy would replace its data. If you don\'t need that data, remove it with "docker volume rm".',
  ),
  pathInUse: text(
    '이 서버의 {name} 경로에 이미 파일이 있어서, 복사하면 사라져요. 다른 곳으로 옮기세요.',
    'This server already has files at {name}, which a copy would replace. Move them away.',
  ),
  notPlainVolume: text(
    '{name} 볼륨에는 드라이버나 옵션이 있는데, 복사하면 일반 볼륨이 돼요. Compose 파일에서 external 대신 그 driver와 driver_opts를 적고 다시 변환하세요.',
    '{name} has a driver or options, but its copy would be a plain volume. Give it that driver and driver_opts in the Compose file instead of external, and convert again.',
  ),
  joinedNetwork: text(
    '{name} 네트워크를 다른 컨테이너도 쓰고 있어요({others}). 그 컨테이너를 멈추거나, 네트워크를 external로 선언하고 다시 변환하세요.',
    'Other containers use the network {name}: {others}. Stop them, or declare the network as external and convert again.',
  ),
  sharedNetwork: text(
    '{name} 네트워크를 오버레이로 바꾸는 동안 다음 컨테이너가 재시작되고 IP도 바뀌어요: {others}',
    'When the network {name} becomes an overlay, these containers restart with new addresses: {others}',
  ),
  notBridge: text(
    '{name} 네트워크는 브리지가 아니라서 오버레이로 대신할 수 없어요. 같은 이름으로 스웜 범위의 네트워크를 직접 만드세요.',
    "The network {name} isn't a bridge, so an overlay can't stand in for it. Replace it yourself with one whose scope is the swarm.",
  ),
  noSpace: text(
    '백업에 {needed}MB가 필요한데 {free}MB만 남아 있어요. 공간을 확보하거나, 따로 백업하는 항목을 steps.sh의 backed_up에서 빼세요.',
    'The backup needs {needed} MB, but only {free} MB are free. Make room, or edit backed_up in steps.sh to leave out what you back up in another way.',
  ),
  notReady: text(
    '위 문제를 해결하고 다시 실행하세요. 앱은 건드리지 않았어요.',
    "The app hasn't been touched. Fix the above, and try again.",
  ),
  ready: text('전환할 준비가 됐어요.', 'Ready for the cutover.'),
  moved: text('이미 스택으로 전환했어요.', 'The cutover is already done.'),
  saved: text('백업했어요: {folder}', 'Saved a backup in {folder}.'),
  undone: text(
    '전환에 실패해서 Compose 앱을 원래대로 되돌렸어요.',
    'The cutover failed, so the Compose app is back as it was.',
  ),
  bothRun: text(
    '전환한 뒤에 Compose 앱이 다시 떴어요. 둘이 같은 데이터에 쓰면 손상되니 docker compose -p {project} stop으로 멈추세요.',
    'The Compose app has been started since the cutover. Two apps would damage the data, so stop it with "docker compose -p {project} stop".',
  ),
  noStack: text('{stack} 스택이 배포돼 있지 않아요.', "The stack {stack} isn't deployed."),
  notUp: text(
    '아직 다 뜨지 않은 서비스가 있어서 아무것도 지우지 않았어요: {waiting}',
    "Nothing was removed, because these services aren't up yet: {waiting}",
  ),
  otherNode: text(
    '{stack}.data 라벨이 있는 노드에서 실행하세요. 데이터가 거기 있어요.',
    'Run this on the node with the label {stack}.data, which has the data.',
  ),
  noBackup: text('{folder} 폴더에 복원할 백업이 없어요.', '{folder} has nothing to restore.'),
  notRestored: text(
    '백업에 없거나 이 폴더가 들어 있어서 복원하지 않아요: {store}',
    "{store} stays as it is, because it isn't in the backup, or because this folder is inside it.",
  ),
  halfRestored: text(
    '복원이 중간에 끊겨서 데이터가 있는 서비스를 멈춘 채로 뒀어요. 원인을 해결하고 다시 복원하세요.',
    'The restore broke off, so the services with data stay stopped. Fix the cause, and restore again.',
  ),
  notMoved: text('앱은 Compose에 있어요.', 'The app is with Compose.'),
  useKept: text(
    '새 컨테이너에는 kept.yml의 볼륨과 버전이 필요해요. 앞으로는 docker compose 대신 bash steps.sh compose를 쓰세요.',
    'The new containers need the volumes and versions in kept.yml. From now on, use "bash steps.sh compose" in place of "docker compose".',
  ),
  timeout: text(
    '5분을 기다려도 끝나지 않았어요. 원인을 해결하고 다시 실행하세요: {waited}',
    'Gave up after five minutes. Fix the cause, and run this step again: {waited}',
  ),
};
