import { text } from '../model/text.ts';
import type { Rule } from './diagnosis.ts';
import { imageInRegistry, unpulledImage } from './unpulled-image.ts';

/* Explains why a service didn't get its image: the registry wants a login, or doesn't have it. */

export const imageRules: readonly Rule[] = [
  {
    rule: 'image-not-pulled',
    command: /\b(?:service (?:ps|create|update)|stack (?:ps|deploy|up))\b/,
    output: /(?:Rejected .*|\d+\/\d+: )No such image: /,
    values: (_, { command, view }) => {
      if (command.includes('--with-registry-auth')) return undefined;
      const words = command.split(/[ =]/);
      const isNamed = (S: string): boolean =>
        words.some((word) => S === word || (words.includes('stack') && S.startsWith(`${word}_`)));
      const image = Object.values(view?.swarm?.tasks ?? {})
        .filter(({ serviceName }) => isNamed(serviceName))
        .map(unpulledImage)
        .find((found) => found !== undefined);
      return image === undefined ? undefined : { image };
    },
    message: text(
      '노드가 `{image}` 이미지를 내려받지 못했어요. 로그인이 필요한 레지스트리라면 `--with-registry-auth`를 붙여 다시 배포하거나 업데이트하세요. `docker login`만으로는 노드에 로그인 정보가 가지 않거든요.',
      "The nodes couldn't pull `{image}`. If the registry needs a login, deploy or update again with `--with-registry-auth`, because `docker login` alone doesn't give the nodes your credentials.",
    ),
  },
  {
    rule: 'no-such-image',
    command: /\bservice (?:ps|create|update)\b/,
    output: /(?:Rejected .*|\d+\/\d+: )No such image: (?<image>[\w./:-]+)/,
    message: text(
      '`{image}` 이미지가 레지스트리에 없어요. 태그를 확인해 보세요. 서비스는 그대로 있으니 이미지만 바꾸면 돼요.',
      "`{image}` isn't in the registry, so check the tag. The service still exists, and you only need to update its image.",
    ),
  },
  {
    rule: 'image-needs-login',
    command: /^(?!.*--with-registry-auth).*\b(?:service (?:create|update)|stack (?:deploy|up))\b/,
    output: new RegExp(`image (?<image>${imageInRegistry}) could not be accessed on a registry(?![^]*converged)`),
    message: text(
      '레지스트리에서 `{image}` 이미지를 조회하지 못했어요. 로그인이 필요한 레지스트리라면 `--with-registry-auth`를 붙이세요. `docker login`만으로는 스웜에 로그인 정보가 가지 않거든요.',
      "Docker couldn't look up `{image}`. If the registry needs a login, add `--with-registry-auth`, because `docker login` alone doesn't give the swarm your credentials.",
    ),
  },
  {
    rule: 'image-not-found',
    command: /\bservice (?:create|update)\b/,
    output: /image (?<image>\S+) could not be accessed on a registry(?![^]*converged)/,
    message: text(
      '레지스트리에서 `{image}` 이미지를 찾지 못했어요. 이름과 태그를 확인해 보세요. 서비스는 그대로 있으니 이미지만 바꾸면 돼요.',
      "Docker couldn't find `{image}` in the registry, so check the name and tag. The service still exists, and you only need to update its image.",
    ),
  },
];
