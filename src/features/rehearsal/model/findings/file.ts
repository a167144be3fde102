import { isWithin, repositoryOf } from '../../../../lab/rules/workloads.ts';
import { say } from '../../../../i18n/text.ts';
import { isVariableName } from '../../../../twin/allow-list.ts';
import { isImageName } from '../hiding/image-names.ts';
import { shortList } from '../report/selection.ts';
import { folder, isOwn } from '../supply/index.ts';
import { at, atVariable, perService, runningContent, whenDeployed, written, type Draft } from './context.ts';
import { guessAt } from './guessed-variables.ts';
import { isPinned } from './services.ts';

/* Findings about settings that Docker applies, but that probably don't do what their author expects. */

/** Images whose name may mean another version tomorrow. */
export const movingTags = perService((context, service, { image = '' }) => {
  if (image === '') return [];
  const name = image.replace(/^.*\//, '');
  // Only the shell that deploys the stack knows the version.
  if (guessAt(context, service, 'image')) return [];
  // A converted stack's digest is empty until DEPLOY.md has recorded it on the server.
  if (/\$\{STACK_DIGEST_\w+:-\}$/.test(context.lines.textOf(['services', service, 'image']) ?? '')) return [];
  if (image.includes('@') || (name.includes(':') && !name.endsWith(':latest'))) return [];
  const what = {
    ko: '{service}의 이미지에 버전이 고정돼 있지 않아서, 파일이 그대로여도 배포할 때마다 버전이 바뀔 수 있어요.',
    en: "The image of {service} isn't pinned to a version, so any deployment may upgrade it.",
  };
  const { image: old = '' } = runningContent(context, service) ?? {};
  return {
    kind: 'latest-image',
    isGeneral: !/:v?\d[^/]*$/.test(old) || repositoryOf(old) !== repositoryOf(image),
    weight: 'note',
    ...at(context, service, 'image'),
    what: say(what, { service }),
    lesson: 'rolling-updates#update',
  };
});

/** Images that no node can pull. The rehearsal gives each node a stand-in, so that it can check everything else. */
export const localImages = perService((context, service, content) => {
  const { image = '' } = content;
  const name = repositoryOf(image);
  if (!isImageName(image) || !isOwn(image) || name.includes('/') || guessAt(context, service, 'image')) return [];
  // The one node that can run it may well be the one that built it.
  if (isPinned(content) || context.observed.roles.length === 1) return [];
  const what = {
    ko: '{service}의 이미지({image})는 이름에 레지스트리나 계정이 없어서 빌드한 머신에만 있어요. 다른 노드는 이미지를 받지 못해 태스크를 거부해요. 레지스트리에 푸시하고 그 이름을 적으세요.',
    en: "The image of {service}, {image}, names no registry or account, so it exists only where it was built. Other nodes can't pull it, and reject its tasks. Push it to a registry, and use that name.",
  };
  return {
    kind: 'local-image',
    subject: image.replace(/@.*/, '').replace(/:latest$/, ''),
    weight: 'serious',
    ...at(context, service, 'image'),
    what: say(what, { service, image }),
    lesson: 'delivery#push',
  };
});

const mounted = {
  file: {
    ko: '{service|이/가} 마운트하는 {path} 파일은 모든 노드의 같은 경로에 있어야 해요. 설정 파일이라면 이 줄 대신 컨피그를 쓰세요.',
    en: '{service} mounts {path}, which must exist at the same path on every node. If it holds settings, use a config in place of this line.',
  },
  folder: {
    ko: '{service|이/가} 마운트하는 {path} 폴더는 모든 노드의 같은 경로에 있어야 해요. 코드가 든 폴더라면 이미지에 넣으세요.',
    en: '{service} mounts {path}, which must exist at the same path on every node. If it holds code, build that into the image.',
  },
} as const;

/** Bind mounts of files beside the stack file, which exist only on the machine that deploys it. */
export const mountedFiles = perService((context, service, { volumes = [] }) => {
  const mount = volumes.find(({ type, source = '' }) => type === 'bind' && `${source}/`.startsWith(`${folder}/`));
  if (!mount) return [];
  const path = `.${(mount.source ?? '').slice(folder.length) || '/'}`;
  const isFile = /\.\w+$/.test(path);
  const config = `${service}_file`;
  const lines = written({
    services: { [service]: { configs: [{ source: config, target: mount.target }] } },
    configs: { [config]: { file: path } },
  });
  return {
    kind: 'mounted-file',
    weight: 'note',
    ...at(context, service, ['volumes', `${path}:`], 'volumes'),
    what: say(isFile ? mounted.file : mounted.folder, { service, path }),
    ...(isFile ? { suggestion: { lines } } : {}),
    lesson: 'volumes#bind',
  };
});

const verbatim = {
  environment: {
    ko: '{service}의 환경 변수 값에 따옴표까지 들어가요: {names}. 값을 따옴표 없이 쓰세요.',
    en: 'The quotes become part of these variables of {service}: {names}. Write their values without quotes.',
  },
  env_file: {
    ko: '{service}의 환경 변수 값에 env_file의 따옴표나 주석, 치환되지 않은 변수까지 들어가요: {names}. docker stack deploy는 Compose와 달리 = 뒤의 내용을 그대로 넘기니 값만 적으세요.',
    en: 'Quotes, comments or unexpanded variables from env_file become part of these variables of {service}: {names}. Unlike Compose, docker stack deploy passes on everything after the =, so write only the value.',
  },
};

const quoted = /^(["']).*\1$/s;
/** What Compose would strip from a line of an env file, or expand. */
const interpreted = /^\s*(["']).*\1\s*$|\s#|\$\{\w+(:?[-?+][^}]*)?\}/;

/** Variables that reach the container with quotes, which neither a list entry in YAML nor an env file loses. */
export const quotedValues = perService((context, service, { environment = {} }) => {
  const { lines } = context;
  const keys = ['services', service, 'environment'];
  const sourceOf = (name: string, value: string): keyof typeof verbatim | undefined => {
    const isInFile = lines.has([...keys, `${name}=`]) || lines.textOf([...keys, name]) !== undefined;
    if (!isInFile && lines.has(['services', service, 'env_file']))
      return interpreted.test(value) ? 'env_file' : undefined;
    // In a mapping, it takes a second pair of quotes to keep the first, so they are meant.
    return quoted.test(value) && !/^["']/.test(lines.textOf([...keys, name]) ?? '') ? 'environment' : undefined;
  };
  return (['environment', 'env_file'] as const).flatMap((source): Draft[] => {
    const names = Object.keys(environment).filter(
      (name) => isVariableName(name) && sourceOf(name, environment[name] ?? '') === source,
    );
    if (names[0] === undefined) return [];
    return [
      {
        kind: 'quoted-value',
        subject: names.join(),
        weight: source === 'env_file' ? 'serious' : 'note',
        ...atVariable(context, service, names[0]),
        what: say(verbatim[source], { service, names: shortList(names, 6) }),
        lesson: 'stacks#compose-keys',
      },
    ];
  });
});

/** A variable that names a file in /run/secrets that nothing is mounted at, as after renaming a secret. */
export const unmountedSecrets = perService((context, service, content) => {
  const { environment = {}, secrets = [], configs = [], volumes = [] } = content;
  const mounts = [...secrets, ...configs, ...volumes].map(({ source = '', target = source }) =>
    target.replace(/^(?!\/)/, '/run/secrets/'),
  );
  const isMissing = (path: string): boolean =>
    path.startsWith('/run/secrets/') && !mounts.some((mount) => isWithin(path, mount));
  const [key, path] =
    Object.entries(environment).find(([name, value]) => /^\w+_FILE$/.test(name) && isMissing(value ?? '')) ?? [];
  if (!key || !path || guessAt(context, service, `environment.${key}`, 'secrets')) return [];
  const what = {
    ko: '{service}의 {key|이/가} 이 서비스에 마운트되지 않은 시크릿을 가리켜요. secrets에 추가하거나 target으로 이름을 맞추세요.',
    en: "{key} in {service} points at a secret that the service doesn't mount. Add it under secrets, or set target to that name.",
  };
  const hasCrashed = context.observed.problems.some((each) => each.service === service && each.log.includes(path));
  return {
    kind: 'unmounted-secret',
    ...(hasCrashed && { severity: 'error', ...whenDeployed(context) }),
    weight: 'serious',
    ...atVariable(context, service, key),
    what: say(what, { service, key }),
    lesson: 'secrets',
  };
});
