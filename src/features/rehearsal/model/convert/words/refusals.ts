import { text } from '../../../../../i18n/text.ts';

export const refusalWords = {
  unreadable: text('Compose가 이 프로젝트를 읽지 못해요: {message}', "Compose can't read this project: {message}"),
  tooLarge: text(
    '{name} 파일이 {n}MB를 넘어요. Compose 파일과 env 파일은 {n}MB까지 읽어요.',
    '{name} is larger than {n} MB, the limit for Compose files and env files.',
  ),
  tooMany: text(
    '이 프로젝트의 서비스는 {n}개인데, Swarmbox는 {most}개까지 변환해요.',
    'This project has {n} services, but Swarmbox converts up to {most}.',
  ),
  empty: text('이 프로젝트에는 서비스가 없어요.', 'This project has no services.'),
  profiles: text(
    '모든 서비스가 프로필에 속해 있어요. 변환할 프로필을 고르세요: {names}',
    'Every service belongs to a profile. Choose the profiles to convert: {names}',
  ),
  name: text(
    '스택 이름은 영문자, 숫자, -, _로 30자까지 쓸 수 있고, 처음과 끝은 영문자나 숫자여야 해요.',
    "A stack's name has up to 30 letters, digits, hyphens and underscores, and begins and ends with a letter or digit.",
  ),
  registry: text(
    '레지스트리는 ghcr.io/team처럼 https:// 없이 소문자로 적으세요.',
    'Write the registry in lowercase and without https://, as in ghcr.io/team.',
  ),
  choice: text(
    '{id}에는 "{choice}" 선택지가 없어요. 다음 중에서 고르세요: {names}',
    '{id} has no choice "{choice}". Choose one of: {names}',
  ),
};
