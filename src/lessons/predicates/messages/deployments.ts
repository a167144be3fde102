import { text } from '../../../i18n/text.ts';

/** Conditions and messages about deployments. They aren't in `messages.ts`, which every lesson loads. */
export const deploymentMessages = {
  inStack: text('`{S}` 서비스가 `{stack}` 스택에 속함', '`{S}` belongs to the `{stack}` stack'),
  notInStack: text(
    '`{stack}` 스택으로 배포한 `{S}` 서비스가 없어요.',
    "There's no service named `{S}` in the `{stack}` stack.",
  ),
  redeployed: text('스택을 다시 배포함', 'The stack has been deployed again'),
  notRedeployed: text('스택을 아직 다시 배포하지 않았어요.', "You haven't deployed the stack again yet."),
  pushed: text('레지스트리에 `{image}` 이미지가 있음', 'The registry has `{image}`'),
  notPushed: text('레지스트리에 아직 `{image}` 이미지가 없어요.', "The registry doesn't have `{image}` yet."),
  workersActive: text('워커도 계속 태스크를 받음', 'The workers still take tasks'),
};
