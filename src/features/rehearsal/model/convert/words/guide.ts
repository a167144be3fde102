import { text } from '../../../../../i18n/text.ts';

/** The prose of DEPLOY.md. */
export const guideWords = {
  title: text('{stack} 배포하기', 'Deploying {stack}'),
  open: text(
    '**아직 시작하지 마세요.** 아래 항목을 결정하고 다시 변환해야 Docker가 `stack.yml`을 받아 줘요.',
    "**Don't start yet.** Docker refuses `stack.yml` until you've decided the following and converted again.",
  ),
  where: text(
    '모든 명령은 지금 Compose 앱이 돌고 있는 서버에서, 이 폴더로 이동한 뒤 Bash나 Zsh로 실행하세요. 앱은 “전환”에서 데이터를 복사하고 스택이 뜨는 동안 멈춰요.',
    'Run these commands in Bash or Zsh, in this folder, on the server that runs the Compose app. The app is down during “Cut over”, while its data is copied and the stack starts.',
  ),
  whereRemote: text(
    '앱의 데이터는 빼고 프로젝트만 새 서버의 같은 경로에 복사한 뒤, 모든 명령을 그 서버의 이 폴더에서 Bash나 Zsh로 실행하세요. 앱은 “전환”에서 데이터를 복사하고 스택이 뜨는 동안 멈춰요.',
    "Copy the project, without the app's data, to the same path on the new server, and run these commands there, in Bash or Zsh and in this folder. The app is down during “Cut over”, while its data is copied and the stack starts.",
  ),
  twoDownloads: text(
    '`swarm.zip`과 `swarm-private.zip`을 서버의 같은 폴더에 푸세요. 비밀번호가 있을 수 있는 파일은 두 번째에 들어 있고, Git에는 올라가지 않아요.',
    'Unzip `swarm.zip` and `swarm-private.zip` into the same folder on the server. The second has the files that may hold passwords, which Git leaves out.',
  ),
  notInGit: text(
    '비밀번호가 든 파일은 Git에 올라가지 않으니, 이 폴더를 서버로 옮길 때는 `scp -r`처럼 직접 복사하세요.',
    'Git leaves out the files that may hold passwords, so copy this folder to the server directly, such as with `scp -r`.',
  ),
  projectPath: text(
    '서버에서 프로젝트의 경로가 변환할 때와 다르다면 `variables.sh`의 `STACK_PROJECT`를 고치세요.',
    'If the project has another path on the server than where you converted it, correct `STACK_PROJECT` in `variables.sh`.',
  ),
  answers: text('다시 변환할 때는 같은 선택을 다시 넘기세요.', 'If you convert again, pass your choices again:'),
  ports: text(
    '**전환하면 다음 포트에 접속할 수 있는 범위가 달라져요.** 열리는 포트는 먼저 서버 앞단의 방화벽으로 막으세요. ufw로는 막히지 않아요. 닫히는 포트를 쓰던 스크립트는 `docker exec`를 쓰도록 바꾸세요.',
    "**The cutover changes who can reach these ports.** First block those that open in a firewall in front of the server, since ufw won't. A script that uses one that closes needs `docker exec` instead.",
  ),
  context: text(
    '이제 이미지가 이 서버 밖으로 나가요. Dockerfile이 폴더를 통째로 복사한다면 업로드 폴더 같은 데이터가 `.dockerignore`에 있는지 먼저 확인하세요.',
    'Your images are about to leave this server. If a Dockerfile copies a whole folder, first make sure that `.dockerignore` lists any data, such as uploads.',
  ),
  inProject: text(
    '이 폴더는 프로젝트 폴더 바로 아래에 두세요. 다른 곳에 두려면 `variables.sh`의 `STACK_PROJECT`를 고치세요.',
    "Put this folder directly inside the project's folder, or else set `STACK_PROJECT` in `variables.sh`.",
  ),
  prepare: text('노드 준비', 'Prepare the nodes'),
  init: text(
    '이 서버를 매니저로 만들고, 출력된 `docker swarm join` 명령을 다른 서버에서 실행하세요. 서버가 3대 이상이면 2대는 매니저로, 나머지는 워커로 참가시키세요. 그래야 한 대가 꺼져도 스웜이 유지돼요. 2377/tcp, 7946/tcp, 7946/udp, 4789/udp 포트는 노드끼리만 열어 두세요.',
    'Make this server a manager, and join the others with the commands that it prints. If you have three servers or more, join two as managers, so that the swarm survives the loss of any one. The rest are workers. Open ports 2377/tcp, 7946/tcp, 7946/udp and 4789/udp between the nodes only.',
  ),
  label: text(
    '데이터가 있는 노드라는 라벨을 이 노드에만 붙이세요. 고정된 서비스는 여기서만 실행돼요.',
    'Label this node, and no other, as the one with the data. Pinned services only run here.',
  ),
  load: text(
    '`docker stack deploy`는 `.env`를 읽지 않아서, 아래 명령들은 서브셸에서 `variables.sh`를 불러와요. 앞으로 설정은 이 파일에서 바꾸고, 다른 사용자가 읽지 못하게 하세요.',
    "`docker stack deploy` doesn't read `.env`, so the commands below load `variables.sh` in a subshell. From now on, change your settings there, and keep it private.",
  ),
  loadWithRegistry: text(
    '`variables.sh`의 `STACK_REGISTRY`에 `ghcr.io/team` 같은 레지스트리를 적으세요. 앞으로 설정은 `.env` 대신 이 파일에서 바꾸고, 다른 사용자가 읽지 못하게 하세요.',
    'Set `STACK_REGISTRY` in `variables.sh` to your registry, such as `ghcr.io/team`. From now on, change your settings there instead of in `.env`, and keep it private.',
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
  inspect: text('실행 중인 앱 점검', 'Inspect the running app'),
  oldServer: text(
    '기존 서버의 SSH 주소를 입력하세요. 셸을 새로 열면 다시 입력해야 해요.',
    "Enter the old server's SSH address, and again in each new shell.",
  ),
  askContainers: text(
    'Compose 파일만으로는 알 수 없는 것을 컨테이너에서 확인해요. 앱은 멈추지 않아요. 스택이 잃어버릴 볼륨이나 unhealthy 상태인 컨테이너가 있으면 해결 방법을 알려 줘요. **컨테이너가 마운트 밖에 쓴 파일의 목록은 꼭 읽어 보세요.** 필요한 파일이 있다면 그 서비스의 `volumes`에 `- /app/data`처럼 폴더만 적고 다시 변환하세요. 그러면 전환할 때 볼륨으로 복사해요. 그 사이에 `docker compose up`을 실행하면 파일이 사라지니 주의하세요.',
    "This asks the containers what the Compose file can't tell, and stops nothing. If the stack would lose a volume, or a container is unhealthy, it says what to do. **Read its list of the files that containers have written outside their mounts.** If you need any, add their folder alone to that service's `volumes`, as in `- /app/data`, and convert again. The cutover then copies it into a volume. Don't run `docker compose up` in between, which would discard those files.",
  ),
  versions: text(
    '전환할 때는 지금 실행 중인 이미지를 `versions.sh`에 기록해서, 스택이 똑같은 이미지를 쓰게 해요.',
    'The cutover records the running images in `versions.sh`, so that the stack gets the very same ones.',
  ),
  deploy: text('전환', 'Cut over'),
  noAutostart: text(
    'systemd 유닛이나 파이프라인처럼 이 앱에 `docker compose up`을 실행하는 것이 있다면 먼저 끄세요.',
    'First turn off anything that runs `docker compose up` for this app, such as a systemd unit or a pipeline.',
  ),
  networks: text(
    '외부 브리지 네트워크는 같은 이름의 오버레이로 바뀌고, 거기 붙은 다른 앱의 컨테이너는 재시작돼요. 다른 Compose 프로젝트가 만든 네트워크라면 그쪽에서도 `external`로 선언하세요. Compose로 돌아가면 브리지도 되돌아와요.',
    "Each external bridge network becomes an attachable overlay of the same name, and the other apps' containers on it restart. If another Compose project created it, declare it as `external` there too. Going back to Compose brings the bridge back.",
  ),
  notCopied: text(
    '**드라이버나 옵션이 있는 볼륨과 프로젝트가 든 폴더는 복사하지 않아요.** 아래 명령으로 앱을 멈춘 뒤, 이 서버에서 그 최신 데이터가 보이는지 확인하고 필요하면 직접 복사하세요.',
    "**The cutover doesn't copy a volume with a driver or options, or a folder that holds the project.** Stop the app with this command. Then make sure that this server has their current data, and copy it yourself if it doesn't.",
  ),
  cutover: text(
    'Compose 앱을 멈추고, 볼륨과 쓰기 가능한 마운트, 컨테이너 안의 파일을 `backups/`에 복사한 뒤 스택을 배포해요. NFS 같은 네트워크 볼륨은 복사하지 않아요. 복사에 실패하면 앱을 다시 띄워요. 기존 컨테이너는 지우지 않지만, 재부팅해도 뜨지 않아요.',
    "Stop the Compose app, back it up, and deploy the stack. `backups/` gets the volumes, the writable mounts and the containers' own files, but no network volumes such as NFS. If a copy fails, the app starts again. Otherwise its containers stay stopped, even after a reboot.",
  ),
  cutoverRemote: text(
    'Compose 앱을 멈추고 데이터를 이 서버로 복사한 뒤 스택을 배포해요. 볼륨과 쓰기 가능한 마운트, 컨테이너 안의 파일은 `backups/`에도 남겨요. 복사에 실패하면 앱을 다시 띄워요. 기존 컨테이너는 지우지 않지만, 재부팅해도 뜨지 않아요.',
    "Stop the Compose app, copy its data to this server, and deploy the stack. `backups/` also gets the volumes, the writable mounts and the containers' own files. If a copy fails, the app starts again. Otherwise its containers stay stopped, even after a reboot.",
  ),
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
  finish: text(
    '앱을 직접 써 보고 데이터가 다 있는지 확인한 다음, 첫 릴리스 전에 Compose의 컨테이너를 지우세요. 볼륨과 백업은 남아요.',
    "Use the app, and see that its data is all there. Only then, and before your first release, remove Compose's containers. Their volumes and the backup stay.",
  ),
  backUp: text(
    '데이터를 바꾸는 릴리스라면 먼저 백업하세요. 복사하는 동안 데이터가 있는 서비스는 멈춰요. 백업에는 비밀번호도 들어 있을 수 있으니, 다른 서버에 보관할 때도 남이 읽지 못하게 하세요.',
    'If a release changes the data, take a backup first. The services with data stop while it is copied. Backups may hold passwords, so keep them private, also when you copy them to another server.',
  ),
  upgrade: text(
    '`versions.sh`에 고정된 이미지를 올리려면 `stack.yml`에서 태그를 고치고 배포하세요. 태그가 변수라면 `variables.sh`에서 값을 바꾸거나, 배포할 때마다 먼저 `export TAG=2.0`처럼 지정하세요. 어느 쪽이든 고정은 풀려요.',
    'To upgrade an image that `versions.sh` holds, edit its tag in `stack.yml` and deploy. If the tag is a variable, change it in `variables.sh`, or export it before every deployment, as in `export TAG=2.0`. Either ends the hold.',
  ),
  newerBuild: text(
    '같은 태그의 새 빌드를 받으려면 `versions.sh`에서 그 서비스의 `STACK_DIGEST` 줄을 지우고 배포하세요. 고정이 풀린 뒤에는 `docker service update --with-registry-auth --image IMAGE:TAG {stack}_SERVICE`를 쓰세요.',
    "To take a newer build of the same tag, delete the service's `STACK_DIGEST` line from `versions.sh` and deploy. Once the hold has ended, use `docker service update --with-registry-auth --image IMAGE:TAG {stack}_SERVICE`.",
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
    '`stack.yml`의 사본을 남겨 두고, 이미지 태그나 `configs/`의 파일을 고친 뒤 다시 배포하세요.',
    "Keep a copy of `stack.yml`. Then change an image's tag or a file in `configs/`, and deploy again.",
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
    '**데이터가 손상됐을 때만** 마지막 백업을 복원하세요. 다른 백업을 쓰려면 그 폴더를 뒤에 적으세요. 그동안 데이터가 있는 서비스는 멈추고, 백업한 뒤에 쓴 내용은 `backups/replaced-…`에만 남아요.',
    '**Only if the data is damaged,** restore the latest backup, or add the folder of another one. The services with data stop meanwhile. Whatever was written since that backup is then only in `backups/replaced-…`.',
  ),
  back: text(
    '**스웜을 그만 쓰려면** 어느 단계에서든 아래 명령을 실행하세요. 스택을 지우고, 그동안 쓴 데이터 그대로 Compose로 다시 띄워요. 가능하면 기존 컨테이너를 쓰고, 아니면 프로젝트에서 새로 만들어요.',
    '**To give up on the swarm,** run this at any stage. It removes the stack, and starts Compose with all that the stack has written. It uses the old containers if it can, and otherwise creates new ones from the project.',
  ),
  backOnNewServer: text(
    '**스웜을 그만 쓰려면** 스택을 지우고 이 서버에서 Compose로 띄우세요. 최신 데이터는 여기에 있으니 기존 서버에서 다시 띄우지 마세요.',
    "**To give up on the swarm,** remove the stack and start Compose on this server. Don't start it on the old one, because the current data is here.",
  ),
  backWithUpgrade: text(
    '`stack.yml`에서 이미지를 바꿨다면, 돌아가기 전에 `kept.yml`에서도 바꾸세요.',
    "If you've changed an image in `stack.yml`, change it in `kept.yml` too before you go back.",
  ),
};
