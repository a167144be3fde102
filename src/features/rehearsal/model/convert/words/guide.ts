import { text } from '../../../../../i18n/text.ts';

/** The prose of DEPLOY.md. */
export const guideWords = {
  title: text('{stack} 배포하기', 'Deploying {stack}'),
  open: text(
    '**아직 시작하지 마세요.** 아래 항목을 결정하고 다시 변환해야 Docker가 `stack.yml`을 받아 줘요.',
    "**Don't start yet.** Docker refuses `stack.yml` until you've decided the following and converted again.",
  ),
  where: text(
    '모든 명령은 지금 Compose 앱이 돌고 있는 서버에서, 이 폴더로 이동한 뒤 Bash로 실행하세요. 앱은 “데이터 옮기기”에서 멈추고 “배포”에서 다시 떠요.',
    'Run these commands in Bash, in this folder, on the server that runs the Compose app. The app is down from “Move the data” until “Deploy” is done.',
  ),
  whereRemote: text(
    '앱의 데이터는 빼고 프로젝트만 새 서버의 같은 경로에 복사한 뒤, 모든 명령을 그 서버의 이 폴더에서 Bash로 실행하세요. 앱은 “데이터 옮기기”에서 멈추고 “배포”에서 다시 떠요.',
    "Copy the project, without the app's data, to the same path on the new server, and run these commands there, in Bash and in this folder. The app is down from “Move the data” until “Deploy” is done.",
  ),
  notInGit: text(
    '비밀번호가 든 파일은 Git에 올라가지 않으니, 이 폴더를 서버로 옮길 때는 `scp -r`처럼 직접 복사하세요.',
    'Git leaves out the files that may hold passwords, so copy this folder to the server directly, such as with `scp -r`.',
  ),
  inProject: text(
    '이 폴더는 프로젝트 폴더 바로 아래에 두세요. 다른 곳에 두려면 `variables.sh`의 `STACK_PROJECT`를 고치세요.',
    "Put this folder directly inside the project's folder, or else set `STACK_PROJECT` in `variables.sh`.",
  ),
  prepare: text('노드 준비', 'Prepare the nodes'),
  unlock: text(
    '암호화된 비밀번호를 푸세요. 키를 물으면 내려받을 때 페이지에 나온 키를 입력하세요. 새로 내려받을 때마다 한 번만 하면 돼요.',
    'Unlock your passwords. This asks for the key that the page showed you, once for each download.',
  ),
  init: text(
    '이 서버를 매니저로 만들고, 출력된 `docker swarm join` 명령을 다른 서버에서 실행하세요. 서버가 3대 이상이면 2대는 매니저로, 나머지는 워커로 참가시키세요. 그래야 한 대가 꺼져도 스웜이 유지돼요. 2377/tcp, 7946/tcp, 7946/udp, 4789/udp 포트는 노드끼리만 열어 두세요.',
    'Make this server a manager, and join the others with the commands that it prints. If you have three servers or more, join two as managers, so that the swarm survives the loss of any one. The rest are workers. Open ports 2377/tcp, 7946/tcp, 7946/udp and 4789/udp between the nodes only.',
  ),
  label: text(
    '데이터가 있는 노드라는 라벨을 이 노드에만 붙이세요. 고정된 서비스는 여기서만 실행돼요.',
    'Label this node, and no other, as the one with the data. Pinned services only run here.',
  ),
  load: text(
    '`docker stack deploy`는 `.env`를 읽지 않으니 변수를 셸에 불러오세요.',
    "Load the variables, since `docker stack deploy` doesn't read `.env`.",
  ),
  loadWithRegistry: text(
    '`variables.sh`의 `STACK_REGISTRY`에 `ghcr.io/team` 같은 레지스트리를 적고, 변수를 셸에 불러오세요.',
    'Set `STACK_REGISTRY` in `variables.sh` to your registry, such as `ghcr.io/team`. Then load the variables.',
  ),
  build: text('빌드와 푸시', 'Build and push'),
  login: text('레지스트리에 인증이 필요하면 로그인하세요.', 'Log in, if your registry asks for it.'),
  ignore: text(
    '비밀번호와 백업이 이미지에 들어가지 않게, 이 폴더를 빌드에서 제외하세요.',
    'Exclude this folder from the builds, so that no password or backup ends up in an image.',
  ),
  push: text('이미지를 빌드해서 푸시하세요.', 'Build the images and push them.'),
  copy: text(
    '이미지를 빌드해서 SSH로 다른 노드에 복사하세요.',
    'Build the images and copy them to the other nodes over SSH.',
  ),
  secrets: text('시크릿 만들기', 'Create the secrets'),
  createSecrets: text(
    '시크릿은 만든 뒤에 고칠 수 없어요. 바꾸려면 `_v2`로 새로 만들고 `stack.yml`의 이름을 고치세요.',
    "A secret can't be changed later. To replace one, create it as `_v2`, and change its name in `stack.yml`.",
  ),
  data: text('데이터 옮기기', 'Move the data'),
  oldServer: text('기존 서버의 SSH 주소를 입력하세요.', "Enter the old server's SSH address."),
  checkVolumes: text(
    '스택은 기존 볼륨을 그대로 써요. 여기 있는지 확인하세요. 없는 볼륨은 빈 채로 새로 만들어져요.',
    "The stack uses the existing volumes. Check that they're here, because a missing one would be created empty.",
  ),
  versions: text(
    '버전이 없는 이미지를 지금 실행 중인 것으로 고정하세요. 나중에 올릴 때는 `stack.yml`의 `image` 값을 통째로 바꾸세요.',
    "Pin each image without a version to the one that's running now. To upgrade it later, replace the whole value of its `image` in `stack.yml`.",
  ),
  dump: text(
    '데이터베이스가 떠 있는 동안 백업하세요. 복원하는 명령은 “롤백”에 있어요.',
    "Back up the databases while they're still running. The commands to restore them are under “Roll back”.",
  ),
  cutover: text(
    'Compose 앱을 내리세요. 볼륨은 남아요. Compose로 띄운 적이 없다면 건너뛰세요.',
    'Take the Compose app down, which keeps its volumes. Skip this if it never ran under Compose.',
  ),
  cutoverWithCopies: text(
    'Compose 앱을 멈추고, 데이터를 복사한 뒤 앱을 내리세요. Compose로 띄운 적이 없다면 건너뛰세요. 새 데이터를 덮어쓰지 않도록, 앱이 이미 내려갔거나 복사할 볼륨이나 파일이 여기 있으면 아무것도 하지 않아요. 복사에 실패해서 남은 볼륨이라면 `docker volume rm`으로 지우고 다시 실행하세요. 지금 쓰는 데이터가 든 볼륨이라면 마지막 줄만 실행하세요.',
    'Stop the Compose app, copy its data, and take it down. Skip this if it never ran under Compose. To protect newer data, these commands do nothing if the app is already down, or if a volume or files that they would copy are already here. If a failed copy left that volume behind, remove it with `docker volume rm` and try again. If it has your current data, run only the last line.',
  ),
  notCopied: text(
    '**아래 볼륨과 폴더는 자동으로 복사하지 않아요.** 드라이버나 옵션이 있는 볼륨은 이 서버에도 그 저장소가 준비돼 있어야 하고, 프로젝트가 든 폴더는 이미 여기 있기 때문이에요. 앱을 멈춘 뒤, 배포하기 전에 이 서버에서 최신 데이터가 보이는지 확인하고 필요하면 직접 복사하세요.',
    "**The commands don't copy these.** A volume with a driver or options needs that storage on this server too, and a folder that holds the project is here already. Once the app has stopped, and before you deploy, make sure that this server has the current data, and copy it yourself if it doesn't.",
  ),
  pathInUse: text(
    '이 서버에 이미 파일이 있어서, 복사하면 이전 서버의 파일과 섞여요. 다른 곳으로 옮기고 다시 실행하세요.',
    "This server already has files there, which a copy would mix with the old server's. Move them away, and try again.",
  ),
  notPlainVolume: text(
    '{name} 볼륨에는 드라이버나 옵션이 있는데, 복사하면 일반 볼륨이 돼요. Compose 파일에서 external 대신 그 driver와 driver_opts를 적고 다시 변환하세요.',
    '{name} has a driver or options, but its copy would be a plain volume. Give it that driver and driver_opts in the Compose file instead of external, and convert again.',
  ),
  olderPostgres: text(
    '{service}의 PostgreSQL은 17 이하라서 데이터가 다른 폴더에 있어요. 이미지에 지금의 버전을 적고 다시 변환하세요.',
    '{service} runs PostgreSQL 17 or older, which keeps its data in another folder. Add that version to its image, and convert again.',
  ),
  folders: text(
    'Compose와 달리 Swarm은 마운트할 폴더를 만들어 주지 않아요.',
    "Unlike Compose, Swarm doesn't create a missing folder for a mount.",
  ),
  deploy: text('배포', 'Deploy'),
  networks: text(
    '외부 네트워크를 오버레이로 만드세요. 같은 이름의 브리지 네트워크가 있다면, 거기 붙은 컨테이너를 내리고 `docker network rm`으로 먼저 지우세요.',
    'Create the external networks as overlays. If a bridge network has the same name, first stop its containers and remove it with `docker network rm`.',
  ),
  deployStack: text('스택을 배포하세요.', 'Deploy the stack.'),
  outside: text('Compose에 남기기로 한 서비스를 띄우세요.', 'Start the services that stay with Compose.'),
  check: text('확인', 'Check'),
  checkTasks: text(
    '모든 서비스의 레플리카가 다 뜨고 잡이 끝날 때까지 확인하세요. 데이터베이스보다 먼저 뜬 태스크는 처음에 몇 번 실패할 수 있어요.',
    'Repeat these until every service has all its replicas and every job has completed. A task that starts before its database may fail a few times at first.',
  ),
  logs: text(
    '뜨지 않는 서비스가 있으면 로그를 보세요. 바로 고칠 수 없다면 “롤백”의 마지막 명령으로 Compose로 돌아가세요.',
    "If a service doesn't come up, read its log. If you can't fix it right away, the end of “Roll back” takes you back to Compose.",
  ),
  release: text('릴리스', 'Release'),
  releaseImages: text(
    '코드를 고친 뒤 새 태그로 빌드해서 배포하고, “확인” 단계를 반복하세요.',
    'After a change to the code, build and deploy it under a new tag. Then repeat “Check”.',
  ),
  failedJob: text(
    '마이그레이션이 실패하면 명령이 끝나지 않고 기다리고, 앱은 이전 버전으로 계속 돌아요. Ctrl-C로 멈추고 “확인” 단계처럼 잡의 로그를 확인하세요.',
    "If a migration fails, the command keeps waiting and the old version keeps running. Press Ctrl-C, and read the job's log as in “Check”.",
  ),
  releaseFile: text(
    '`stack.yml`을 커밋해 두고, 이미지 태그나 `configs/`의 파일을 고친 뒤 다시 배포하세요.',
    "Commit `stack.yml`. Then change an image's tag or a file in `configs/`, and deploy again.",
  ),
  beforeRelease: text('릴리스할 때는 다음을 주의하세요.', 'Keep this in mind when you release:'),
  graceful: text(
    '요청을 하나도 잃지 않으려면 앱이 SIGTERM을 받았을 때 처리 중인 요청을 끝내야 해요. 잠시 두 버전이 함께 돌기 때문에 스키마도 양쪽에 맞아야 하고요.',
    'To lose no requests, an app also has to finish those in progress when it gets SIGTERM. Both versions run side by side for a moment, so the schema has to suit both.',
  ),
  rollBack: text('롤백', 'Roll back'),
  previousRelease: text(
    '이전 릴리스의 이미지로 돌아가려면 다음을 실행하세요. 데이터는 되돌아가지 않아요.',
    "To return to the previous release's images, run this. It doesn't undo changes to the data.",
  ),
  previousFile: text(
    '이전 릴리스로 돌아가려면 고친 파일을 되돌리고 다시 배포하세요. 데이터는 되돌아가지 않아요.',
    "To return to the previous release, revert your edit and deploy again. That doesn't undo changes to the data.",
  ),
  restore: text(
    '**데이터가 손상됐을 때만** “데이터 옮기기”에서 만든 백업을 복원하세요. 데이터베이스가 실행 중이어야 해요. 그동안 앱은 멈추고, 백업한 뒤에 쓴 내용은 사라져요. 접속에 쓴 사용자가 이미 있다는 오류는 무시해도 돼요.',
    '**Only if the data is damaged,** restore the backups from “Move the data”. The databases have to be running. The app is down meanwhile, and whatever was written since the backup is lost. Ignore any error about dropping or creating the current user.',
  ),
  back: text(
    '**스웜을 그만 쓰려면** 스택을 지우고 Compose로 다시 띄우세요. 데이터는 그대로예요.',
    '**To give up on the swarm,** remove the stack and start Compose again. It finds the same data.',
  ),
  backOnNewServer: text(
    '**스웜을 그만 쓰려면** 스택을 지우고 이 서버에서 Compose로 띄우세요. 최신 데이터는 여기에 있으니 기존 서버에서 다시 띄우지 마세요.',
    "**To give up on the swarm,** remove the stack and start Compose on this server. Don't start it on the old one, because the current data is here.",
  ),
};
