import { text } from '../../../../../i18n/text.ts';

export const dataWords = {
  data: {
    what: text('앱의 데이터가 지금 서버에 있어요.', 'The app has data on the current server.'),
    why: text(
      '볼륨과 폴더는 태스크를 따라 옮겨 가지 않아요. 필요한 명령은 DEPLOY.md에 있어요.',
      "Volumes and folders don't follow a task to another node. DEPLOY.md has the commands for your choice.",
    ),
    lesson: 'volumes#moved',
  },
  'image-version': {
    what: text('지금 실행 중인 이미지를 그대로 써요: {names}', 'These keep the image that runs today: {names}.'),
    why: text(
      'Swarm은 태그를 새로 받아 오는데, 새 버전은 기존 데이터를 열지 못하거나 되돌릴 수 없게 바꿀 수 있어요. 버전을 올리려면 stack.yml의 태그를 고치거나, variables.sh를 불러오기 전에 태그의 변수를 지정하세요.',
      'Swarm would pull the tag again, and a newer version may not open the existing data, or may migrate it for good. To upgrade, edit the tag in stack.yml, or set its variable before you load variables.sh.',
    ),
    lesson: 'delivery#push',
  },
  'same-host-name': {
    what: text('호스트 이름을 그대로 유지해요: {names}', 'These keep their host names: {names}.'),
    why: text(
      '태스크마다 호스트 이름이 달라지는데, RabbitMQ처럼 그 이름으로 데이터를 찾는 프로그램이 있거든요.',
      'Each task would get a new one, and some programs, such as RabbitMQ, look for their data under it.',
    ),
    lesson: 'volumes#moved',
  },
  'own-layer': {
    what: text(
      '컨테이너가 마운트 밖에 쓴 파일은 태스크가 바뀔 때마다 사라져요.',
      'What a container writes outside its mounts is lost with each new task.',
    ),
    why: text(
      'Compose에서는 재시작해도 남아 있었어요. DEPLOY.md가 전환 전에 그런 파일을 보여 주고 백업해 두니, 필요한 것이 있으면 볼륨을 붙이세요.',
      'Under Compose, it outlived a restart. Before the cutover, DEPLOY.md shows those files and saves a copy. Give a volume to any that you need.',
    ),
    lesson: 'volumes#mount',
  },
  'loose-file': {
    what: text(
      '{name}에 적힌 데이터베이스 파일이 마운트 밖에 있어요.',
      "{name} names a database file that isn't in a mount.",
    ),
    why: text(
      '스웜에서는 재시작할 때마다 컨테이너가 새로 만들어져서 그 파일이 사라져요. 알맞은 선택지가 없다면 파일을 볼륨으로 옮기고 다시 변환하세요.',
      "On a swarm, every restart makes a new container, which won't have it. If no choice fits, move the file to a volume and convert again.",
    ),
    lesson: 'volumes#mount',
  },
  'pinned-volume': {
    what: text(
      '볼륨 {name|을/를} 그대로 쓰고, 그 볼륨이 있는 노드에 고정돼요.',
      'Keeps the volume {name}, and is pinned to the node that has it.',
    ),
    why: text(
      '다른 노드에서는 같은 이름의 빈 볼륨을 받게 되거든요.',
      'On any other node, it would get an empty volume of the same name.',
    ),
    lesson: 'volumes#pin',
  },
  'all-pinned': {
    what: text(
      '모든 서비스가 지금 서버에 고정돼서, 다른 노드가 대신 실행해 줄 수 없어요.',
      'Every service is pinned to the current server, so no other node can take over.',
    ),
    why: text(
      '서비스를 여러 노드에 나누려면 파일을 네트워크 볼륨이나 오브젝트 스토리지로 옮기고 제약 조건을 지우세요.',
      'To let a service run anywhere, move its files to a network volume or to object storage, and remove its constraint.',
    ),
    lesson: 'volumes#moved',
  },
  'shared-volume': {
    what: text(
      '네트워크 볼륨 {name|을/를} 그대로 쓰고, 노드에 고정하지 않아요.',
      "Keeps the network volume {name}, so it needn't be pinned.",
    ),
    why: text(
      '모든 노드가 그 파일 서버에 접속할 수 있어야 해요.',
      'Every node has to be able to reach its file server.',
    ),
    lesson: 'volumes#moved',
  },
  'unnamed-volume': {
    what: text(
      '{target}에 볼륨 {name|을/를} 붙이고 노드에 고정했어요.',
      '{target} gets the volume {name}, and the service is pinned to its node.',
    ),
    why: text(
      '이름 있는 볼륨이 없으면 새 태스크마다 빈 상태로 시작해요. 기존 데이터를 복사하는 명령은 DEPLOY.md에 있어요.',
      'Without a named volume, each new task would start empty. DEPLOY.md copies the existing data into it.',
    ),
    lesson: 'volumes#mount',
  },
  'scratch-volume': {
    what: text(
      '새 태스크마다 이미지의 내용으로 새로 시작해요: {names}',
      "Each new task starts with the image's files in {names}.",
    ),
    why: text(
      '이름 없는 볼륨은 태스크와 함께 사라져요. 빌드가 만든 파일만 들어 있다면 그래도 괜찮아요.',
      "An unnamed volume ends with its task. That's fine for files that the build makes.",
    ),
    lesson: 'volumes#mount',
  },
  'volumes-from': {
    what: text('volumes_from의 마운트를 직접 적었어요.', 'The mounts of volumes_from are written out.'),
    why: text(
      '스택에는 이 키가 없어요. 이미지가 VOLUME으로만 선언한 폴더가 빠져 있다면 두 서비스에 직접 추가하세요. acme-companion처럼 이 키로 상대 컨테이너를 찾는 프로그램에는 라벨 같은 다른 방법으로 알려 줘야 해요.',
      'A stack has no such key. If a folder that only the image declares with VOLUME is missing, add a volume for it to both services. A program that finds the other container by this key, as acme-companion does, needs another way, such as a label.',
    ),
    lesson: 'volumes#mount',
  },
  tmpfs: {
    what: text('{names|을/를} tmpfs 마운트로 바꿨어요.', '{names} became a tmpfs mount.'),
    why: text('스택은 이 키를 무시해요.', 'A stack ignores that key.'),
    lesson: 'volumes#mount',
  },
  'host-path': {
    what: text(
      '그대로 마운트하고, 그 경로가 있는 노드에 고정돼요: {names}',
      'Still mounts {names}, and is pinned to that node.',
    ),
    why: text(
      '바인드 마운트는 태스크가 실행되는 노드의 경로를 써요.',
      'A bind mount uses the path on whichever node runs the task.',
    ),
    lesson: 'volumes#bind',
  },
  'windows-path': {
    what: text('Windows 경로 {source|을/를} 마운트하고 있어요.', 'Mounts the Windows path {source}.'),
    why: text(
      'Linux 노드에는 이런 경로가 없어요. 설정 파일이라면 프로젝트 안으로 옮기고 다시 변환하세요.',
      "A Linux node has no such path. If it's a settings file, move it into the project and convert again.",
    ),
    lesson: 'volumes#bind',
  },
  'missing-path': {
    what: text(
      '프로젝트에 없는 경로라서 그대로 마운트하고 노드에 고정했어요: {names}',
      "Still mounts {names}, which isn't in the project, and is pinned to its node.",
    ),
    why: text(
      'Compose처럼 DEPLOY.md도 없는 경로를 폴더로 만들어요. 파일이어야 한다면 배포하기 전에 넣어 두세요.',
      'Like Compose, DEPLOY.md creates a missing path as a folder. If it should be a file, put it there before you deploy.',
    ),
    lesson: 'volumes#bind',
  },
  'node-file': {
    what: text('태스크가 실행되는 노드의 것을 마운트해요: {names}', 'Mounts {names} from whichever node runs it.'),
    why: text('모든 노드에 같은 경로가 있어야 해요.', 'Every node needs to have that path.'),
    lesson: 'volumes#bind',
  },
  'docker-socket': {
    what: text('Docker 소켓을 써요.', "Uses Docker's socket."),
    why: text(
      '소켓으로는 그 노드의 컨테이너만 보이고, 매니저의 소켓으로는 스웜 전체를 제어할 수 있어요. 컨테이너를 재시작하거나 교체하는 도구라면 이제 그 일은 Swarm이 하니 빼세요.',
      "It only shows the containers on its own node, and a manager's socket controls the whole swarm. If this tool restarts or replaces containers, remove it, because Swarm does that now.",
    ),
    lesson: 'placement#role',
  },
  selinux: {
    what: text('SELinux 라벨 옵션을 뺐어요: {names}', 'The SELinux option is removed from {names}.'),
    why: text(
      'Swarm은 라벨을 바꿔 주지 않아요. Compose가 붙인 라벨이 :Z였다면 chcon으로 공유 라벨을 붙이세요.',
      "Swarm doesn't relabel files. If Compose gave them a private label with :Z, give them a shared one with chcon.",
    ),
    lesson: 'volumes#bind',
  },
  'mounted-code': {
    what: text(
      '빌드 컨텍스트에 있는 {source|을/를} {target}에 마운트하고 있어요.',
      'Mounts {source}, which is also in its build context, at {target}.',
    ),
    why: text(
      '마운트가 이미지의 같은 경로를 가려요. 소스 코드라면 새 이미지를 릴리스해도 실행되는 코드는 바뀌지 않아요. 데이터라면 마운트를 그대로 두고, 이미지에 들어가지 않게 .dockerignore에 적으세요.',
      "The mount hides what the image has there. If it's source code, releasing a new image won't change the code that runs. If it's data, keep the mount, and list it in .dockerignore so that it stays out of the image.",
    ),
    lesson: 'delivery#push',
  },
  'mounted-files': {
    what: text('{source|을/를} {target}에 마운트하고 있어요.', 'Mounts {source} at {target}.'),
    why: text(
      '쓰기가 가능한 마운트라서 노드에 남겨 둬요. 앱이 읽기만 한다면 컨피그로 바꿔도 돼요.',
      'It can be written to, so it stays on its node. If the app only reads it, a config will do.',
    ),
    lesson: 'configs#use',
  },
  'read-only-files': {
    what: text('{source|을/를} {target}에 읽기 전용으로 마운트하고 있어요.', 'Mounts {source} read-only at {target}.'),
    why: text(
      'configs/의 복사본을 컨피그로 전달해요. 복사본을 고치고 다시 배포하면 반영돼요. 인증서 갱신처럼 서버의 다른 프로그램이 원본을 고친다면 마운트를 그대로 두세요.',
      "Swarm delivers a copy from configs/, which you can edit and deploy again. If another program on the server changes the original, as a certificate's renewal does, keep the mount.",
    ),
    lesson: 'configs#use',
  },
  config: {
    what: text('configs/에 복사해서 컨피그로 만들었어요: {names}', 'Copied to configs/ as a config: {names}.'),
    why: text(
      '컨피그는 고칠 수 없어서 이름에 내용의 해시를 넣었어요. 복사본을 고치고 다시 배포하면 돼요.',
      "A config can't be changed, so its name has a hash of its content. Edit the copy and deploy again.",
    ),
    lesson: 'stack-data#new-config',
  },
  secret: {
    what: text('secrets/에 복사해서 시크릿으로 만들었어요: {names}', 'Copied to secrets/ as a secret: {names}.'),
    why: text(
      'Swarm은 시크릿을 암호화해서 보관하고, 필요한 태스크에만 전달해요.',
      'Swarm stores a secret encrypted, and only gives it to the tasks that use it.',
    ),
    lesson: 'secrets#use',
  },
  'missing-secret': {
    what: text(
      '시크릿 {name}의 내용({source})을 찾지 못했어요.',
      "The content of the secret {name} wasn't found in {source}.",
    ),
    why: text(
      'DEPLOY.md의 명령이 서버에서 그것을 읽어 시크릿을 만들어요.',
      'DEPLOY.md creates the secret from there, on your server.',
    ),
    lesson: 'secrets#make',
  },
};
