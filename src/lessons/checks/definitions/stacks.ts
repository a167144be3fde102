import { text } from '../../../i18n/text.ts';
import type { View } from '../../../lab/index.ts';
import { diff } from '../../../lab/view/patch.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { convergence } from '../shared/convergence.ts';
import { serviceNamed, servicesOf } from '../shared/lookup.ts';
import { countLines, listServices } from '../shared/real-swarm.ts';

/* Checks on stacks and their deployments. */

export const stackServices = defineCheck('stack.services', {
  description: "This many of the stack's services have converged.",
  value: (is) => is.minimum,
  goals: {
    stackUpOne: text('{stack} 스택의 서비스가 실행 중', 'The {stack} stack has a service up'),
    stackUp: text('{stack} 스택의 서비스 {n}개가 모두 실행 중', 'All {n} services in the {stack} stack are up'),
  },
  messages: {
    up: text(
      '{stack} 스택의 서비스 {n}개 중 {have}개가 떴어요.',
      '{have} of {n} services in the {stack} stack {have|is|are} up.',
    ),
    noneUp: text('{stack} 스택에 정상으로 뜬 서비스가 아직 없어요.', 'No service in the {stack} stack is up yet.'),
  },
  create: ({ goals, messages }, stack, n) => ({
    goal: sentence(n === 1 ? goals.stackUpOne : goals.stackUp, { stack, n }),
    judge: (now) => {
      const have = servicesOf(now).filter(
        (each) => each.name.startsWith(`${stack}_`) && convergence(each, now).met,
      ).length;
      return have >= n ? met : unmet(have === 0 ? messages.noneUp : messages.up, { stack, n, have });
    },
    // The tasks of a lost node go on being counted, so a service that has recovered may have more than it needs.
    onRealSwarm: countLines(
      `${listServices('{{.Name}} {{.Replicas}}')} | awk -F '[ /]' '$3 > 0 && $2 >= $3'`,
      `^${stack}_`,
      ['>=', n],
    ),
  }),
});

export const stackAlone = defineCheck('stack', {
  description: 'One of its services has converged.',
  create: (_, stack) => stackServices(stack, 1),
});

export const serviceStack = defineCheck('service.stack', {
  description: 'The service was deployed as part of this stack, and not merely named like one of its services.',
  value: (is) => is.name,
  goals: { inStack: text('{service} 서비스가 {stack} 스택에 속함', '{service} belongs to the {stack} stack') },
  messages: {
    notInStack: text(
      '{stack} 스택으로 배포한 {service} 서비스가 없어요.',
      "There's no service named {service} in the {stack} stack.",
    ),
  },
  create: ({ goals, messages }, service, stack) => ({
    goal: sentence(goals.inStack, { service, stack }),
    judge: (now) =>
      serviceNamed(now, service)?.spec.Labels['com.docker.stack.namespace'] === stack
        ? met
        : unmet(messages.notInStack, { service, stack }),
  }),
});

/** Whether the service was updated or deployed again between two views, even without a change. */
function wasRedeployed(service: string, start: View, now: View): boolean {
  const version = serviceNamed(now, service)?.specVersion;
  return version !== undefined && version !== serviceNamed(start, service)?.specVersion;
}

export const serviceRedeployed = defineCheck('service.redeployed', {
  description:
    'The service was updated or deployed again during the step. With `unchanged`, the last deployment left its spec as it was.',
  value: (is) => is.oneOf(true, 'unchanged'),
  goals: {
    redeployed: text('{name|을/를} 다시 배포함', '{name} has been redeployed'),
    unchangedByDeploy: text(
      '스택을 다시 배포해도 {service|이/가} 바뀌지 않음',
      'Deploying the stack again leaves {service} unchanged',
    ),
  },
  messages: {
    notDeployed: text('{service|을/를} 아직 다시 배포하지 않았어요.', "{service} hasn't been redeployed yet."),
    altered: text(
      '{service}의 설정이 파일과 달라서 이번 배포로 바뀌었어요. 한 번 더 배포해서 확인하세요.',
      "The deployment changed {service}, because it didn't match the file. Deploy again to check that it does now.",
    ),
  },
  create: ({ goals, messages }, service, how) => ({
    goal: sentence(how === true ? goals.redeployed : goals.unchangedByDeploy, { service, name: service }),
    begin:
      (start) =>
      ({ now }) => {
        if (!wasRedeployed(service, start, now)) return unmet(messages.notDeployed, { service });
        const { previousSpec, spec } = serviceNamed(now, service)!;
        return how === true || diff(previousSpec, spec).length === 0 ? met : unmet(messages.altered, { service });
      },
  }),
});

export const stackRedeployed = defineCheck('stack.redeployed', {
  description:
    'The stack was deployed again during the step, judging by this service of its file, which nothing else should update.',
  value: (is) => is.name,
  goals: { stackRedeployed: text('스택을 다시 배포함', 'The stack has been deployed again') },
  messages: { notRedeployed: text('스택을 아직 다시 배포하지 않았어요.', "You haven't deployed the stack again yet.") },
  create: ({ goals, messages }, stack, key) => ({
    goal: sentence(goals.stackRedeployed),
    begin:
      (start) =>
      ({ now }) =>
        wasRedeployed(key.startsWith(`${stack}_`) ? key : `${stack}_${key}`, start, now)
          ? met
          : unmet(messages.notRedeployed),
  }),
});
