import { text } from '../../../../../i18n/text.ts';

export const projectWords = {
  merged: {
    what: text('여러 파일을 stack.yml 하나로 합쳤어요: {names}', 'Merged into one stack.yml: {names}.'),
    why: text(
      'Compose가 읽는 그대로예요. 개발용 오버라이드가 섞였다면 운영용 파일만 지정해서 다시 변환하세요.',
      "That's how Compose reads them. If an override is only for development, convert again and name the files for production.",
    ),
    lesson: 'stacks#deploy',
  },
  'other-files': {
    what: text('읽지 않은 Compose 파일이 있어요: {names}', "These Compose files weren't read: {names}."),
    why: text(
      'Compose도 따로 지정해야 읽는 파일이에요. 운영 서버에서 쓰는 파일이라면 지정해서 다시 변환하세요.',
      'Compose only reads them when you name them. If your server uses one, convert again and name it too.',
    ),
    lesson: 'stacks#deploy',
  },
  'inactive-profile': {
    what: text('프로필이 꺼져 있어서 넣지 않았어요: {names}', "Left out, because its profile isn't active: {names}."),
    why: text(
      'Compose도 이 서비스는 띄우지 않아요. 필요하면 프로필을 켜고 다시 변환하세요.',
      "Compose wouldn't start it either. To include it, convert again with that profile.",
    ),
    lesson: 'stacks#compose-keys',
  },
  unused: {
    what: text('쓰이지 않는 항목을 뺐어요: {names}', 'Left out as unused: {names}.'),
    why: text('이 항목을 참조하는 서비스가 없어요.', 'No service refers to them.'),
    lesson: 'stacks#compose-keys',
  },
  extensions: {
    what: text('확장 필드를 뺐어요: {names}', 'Extensions are left out: {names}.'),
    why: text(
      '앵커의 내용은 그것을 쓰는 서비스마다 풀어서 적었어요.',
      'What their anchors held is written out in each service that used it.',
    ),
    lesson: 'stacks#compose-keys',
  },
  dropped: {
    what: text('뺀 키: {names}', 'Removed: {names}.'),
    why: text('스택에서는 아무 효과가 없는 키예요.', 'They have no effect in a stack.'),
    lesson: 'stacks#compose-keys',
  },
  unsupported: {
    what: text('Swarm이 지원하지 않는 설정이 있어요: {names}', "Swarm doesn't support {names}."),
    why: text(
      '이 설정 없이도 서비스가 동작하는지는 앱을 아는 사람만 판단할 수 있어요.',
      'Only you know whether the service works without that.',
    ),
    lesson: 'stacks#compose-keys',
  },
  'triggered-jobs': {
    what: text(
      '정해진 시각이나 필요할 때만 실행하는 잡은 스택에 넣을 수 없어요: {names}',
      "A stack can't run jobs on a schedule or on demand: {names}.",
    ),
    why: text(
      '스택에 넣은 잡은 배포할 때마다 실행되고, 그 밖에는 실행되지 않거든요.',
      "A stack's jobs run with every deployment, and at no other time.",
    ),
    lesson: 'jobs#schedule',
  },
  unenforced: {
    what: text('이 제한은 더 이상 적용되지 않아요: {names}', 'No longer restrained by {names}.'),
    why: text(
      '스택에는 이런 설정이 없어요. 없어도 앱은 동작해요.',
      'A stack has no such setting, and an app works without it.',
    ),
    lesson: 'stacks#compose-keys',
  },
  partner: {
    what: text('{other|과/와} 함께 Compose에 남아요.', 'Stays with Compose, together with {other}.'),
    why: text(
      '둘은 네임스페이스를 공유하는데, 태스크끼리는 그럴 수 없거든요.',
      "They share a namespace, which tasks can't do.",
    ),
    lesson: 'stacks#compose-keys',
  },
  renamed: {
    what: text('스택에서는 이름이 {name|으로/로} 바뀌어요.', "In the stack, it's called {name}."),
    why: text(
      '서비스 이름에는 점을 쓸 수 없고, 스택 이름을 합쳐 63자까지만 돼요.',
      "A service's name can't have dots, or more than 63 characters with the stack's name.",
    ),
    lesson: 'service-discovery#by-name',
  },
  build: {
    what: text('build 대신 이미지 {image|을/를} 써요.', 'Uses the image {image} instead of a build.'),
    why: text(
      '스택은 이미지를 빌드하지 않아요. 빌드 명령은 DEPLOY.md에 있고, 릴리스마다 새 태그가 붙어요.',
      'A stack builds nothing. DEPLOY.md has the build command, and each release gets its own tag.',
    ),
    lesson: 'delivery#push',
  },
  registry: {
    what: text('직접 빌드하는 이미지를 모든 노드에 전달해야 해요.', 'Every node needs the images that you build.'),
    why: text(
      '빌드한 이미지는 그 서버에만 있거든요. 레지스트리를 지정하면 거기에 푸시해요.',
      "An image is only on the server that built it. Name a registry, and they're pushed there.",
    ),
    lesson: 'delivery#who-pulls',
  },
  platform: {
    what: text(
      'platform을 {name} 노드에서만 실행하는 제약 조건으로 바꿨어요.',
      'platform became a constraint for {name} nodes.',
    ),
    why: text('스택에는 platform 키가 없어요.', 'A stack has no platform key.'),
    lesson: 'placement#role',
  },
  'private-value': {
    what: text('값을 variables.sh로 옮겼어요: {names}', 'These values moved to variables.sh: {names}.'),
    why: text(
      '누가 봐도 공개해도 되고 스택이 채울 수 있는 값만 stack.yml에 남겨요. 컨테이너가 받는 값은 같아요.',
      'Only values that are plainly harmless, and that a stack can fill in, stay in stack.yml. The container gets the same ones.',
    ),
    lesson: 'secrets#make',
  },
  'free-text': {
    what: text(
      'stack.yml은 Git에서 제외했어요. 커밋하기 전에 다음 줄을 읽어 보세요: {lines}',
      'Git ignores stack.yml. Before you commit it, read these lines: {lines}.',
    ),
    why: text(
      '명령, 라벨, 옵션, 주석에 비밀번호가 있는지는 자동으로 알 수 없어요. 없다면 .gitignore에 !/stack.yml을 추가하세요.',
      'Only you can tell whether a command, a label, an option or a comment has a password. If none does, add !/stack.yml to .gitignore.',
    ),
    lesson: 'secrets#make',
  },
  'resolved-variable': {
    what: text(
      '변수를 바꿔도 이 값은 더 이상 바뀌지 않아요: {names}',
      'These no longer follow their variables: {names}.',
    ),
    why: text(
      '스택은 변수 하나를 여러 값으로 나누지 못하고, 복잡한 기본값도 읽지 못해요. 지금의 값을 적어 뒀으니, 바꾸려면 stack.yml이나 variables.sh에서 직접 고치세요.',
      "A stack can't split a variable into several values, or read every kind of default. They have today's values, which you can edit in stack.yml or variables.sh.",
    ),
    lesson: 'stacks#compose-keys',
  },
  'resolved-path': {
    what: text(
      '변수 대신 지금의 경로를 적었어요: {names}',
      'These paths are written out, without their variables: {names}.',
    ),
    why: text(
      '스택은 상대 경로를 프로젝트가 아니라 자기 폴더에서 찾거든요.',
      "A stack would look for a relative path in its own folder, not in the project's.",
    ),
    lesson: 'volumes#bind',
  },
  'renamed-variable': {
    what: text('변수 이름을 바꿨어요: {names}', 'These variables are renamed: {names}.'),
    why: text(
      '원래 이름으로 내보내면 셸이나 다른 프로그램의 동작이 바뀌어요.',
      'Under their own names, they would change how your shell or other programs work.',
    ),
    lesson: 'stacks#compose-keys',
  },
  'shell-variable': {
    what: text('지금 셸에 있는 값을 썼어요: {names}', 'These values come from your shell: {names}.'),
    why: text(
      'Compose에서처럼 셸의 값이 .env보다 우선해요. 이 앱의 값이 아니라면 unset하고 다시 변환하세요.',
      "As under Compose, the shell overrides .env. If they aren't this app's, unset them and convert again.",
    ),
    lesson: 'stacks#compose-keys',
  },
  'unset-variable': {
    what: text('값이 없는 변수가 있어요: {names}', 'These variables have no value: {names}.'),
    why: text(
      'Compose에서처럼 빈 문자열이 돼요. 값이 필요하면 variables.sh에 추가하세요.',
      "They're empty, as under Compose. If they need a value, add it to variables.sh.",
    ),
    lesson: 'stacks#compose-keys',
  },
  'env-file': {
    what: text(
      '{names}의 변수를 environment에 적고, 값은 variables.sh로 옮겼어요.',
      'The variables of {names} are listed under environment, with their values in variables.sh.',
    ),
    why: text(
      '스택은 env_file의 따옴표를 값에 그대로 남기고, export로 시작하는 줄은 거부해요.',
      'In an env_file, a stack keeps quotes as part of the value, and refuses lines that begin with export.',
    ),
    lesson: 'stacks#compose-keys',
  },
  'label-file': {
    what: text('{names}의 라벨을 stack.yml에 적었어요.', 'The labels of {names} are written out.'),
    why: text('스택에는 label_file이 없어요.', 'A stack has no label_file.'),
    lesson: 'stacks#compose-keys',
  },
  template: {
    what: text('이중 중괄호를 이스케이프했어요: {names}', 'Double braces are escaped in {names}.'),
    why: text('그대로 두면 Swarm이 템플릿으로 해석해요.', 'Swarm would take them for a template.'),
    lesson: 'stacks#compose-keys',
  },
  'empty-entrypoint': {
    what: text('command를 entrypoint로 옮겼어요.', 'The command became the entrypoint.'),
    why: text(
      'Swarm은 빈 entrypoint를 무시하고 이미지의 것을 실행하거든요.',
      "Swarm ignores an empty entrypoint, and would run the image's own.",
    ),
    lesson: 'stacks#compose-keys',
  },
  limits: {
    what: text('deploy 아래로 옮겼어요: {names}', 'Moved under deploy: {names}.'),
    why: text(
      '스택은 제한, 예약, 레플리카 수를 거기서만 읽어요.',
      "That's the only place where a stack reads limits, reservations and replicas.",
    ),
    lesson: 'placement#reserve',
  },
};
