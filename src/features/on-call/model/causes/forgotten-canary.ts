import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const bug = 'a sandbox key cannot charge a live card';

export const forgottenCanary: Cause = {
  id: 'forgotten-canary',
  level: 2,
  isStubborn: true,
  lesson: 'service-discovery',
  area: 'payments',
  fits: ({ services }) => services.payments !== undefined,
  details: () => ({
    own: { images: { 'labs/checkout': { tags: ['0.3'], webApp: { title: 'Checkout', bug } } } },
    inject: {
      commands: [
        'docker service create -d --name checkout-trial --network name={stack}_backend,alias={paymentsKey},alias=checkout labs/checkout:0.3',
      ],
    },
    symptom: { failure: 'error', extent: 'some' },
    remarks: remarks.testing,
    title: {
      en: 'An experimental service received some of the payments',
      ko: '실험용 서비스가 결제 요청의 일부를 받았어요',
    },
    event: {
      en: '`checkout-trial` joins the backend network with the alias `{paymentsKey}`.',
      ko: '`checkout-trial` 서비스가 `{paymentsKey}` 별칭으로 백엔드 네트워크에 연결돼요.',
    },
    explanation: {
      en: "Network aliases don't have to be unique. The name `{paymentsKey}` resolved to both `{payments}` and `checkout-trial`, which rejected real payments. The log of `{payments}` was clean, because it never saw the requests that failed.",
      ko: '네트워크 별칭은 중복될 수 있어요. `{paymentsKey}` 이름이 `{payments}` 서비스와 `checkout-trial` 서비스를 함께 가리켰고, `checkout-trial`은 실제 결제를 거부했어요. 실패한 요청은 `{payments}` 서비스에 간 적이 없어서 그쪽 로그는 깨끗했어요.',
    },
    prevention: {
      en: 'Keep experiments off production networks, and call services by their full names.',
      ko: '실험은 운영 네트워크 밖에서 하고, 서비스는 전체 이름으로 호출하세요.',
    },
    hints: [
      {
        en: "`{web}` blames another service. Does that service's log agree?",
        ko: '`{web}` 서비스의 로그는 다른 서비스를 지목해요. 그 서비스의 로그에도 오류가 있나요?',
      },
      {
        en: 'A second service answers to the name `{paymentsKey}`.',
        ko: '`{paymentsKey}` 이름에 응답하는 서비스가 하나 더 있어요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 2 {web}; docker service logs --tail 2 {payments}',
        purpose: { en: 'Notice that the two logs disagree.', ko: '두 로그가 서로 맞지 않는 것을 확인해요.' },
      },
      {
        run: "docker service inspect -f '{{.Spec.Name}} {{json .Spec.TaskTemplate.Networks}}' $(docker service ls -q)",
        purpose: { en: 'Find out who else has that name.', ko: '같은 이름을 쓰는 서비스를 찾아요.' },
      },
    ],
    evidence: 'checkout-trial.*Aliases|"checkout"|{paymentsKey} checkout|sandbox key',
    repairs: [
      {
        name: { en: 'Take the experiment off the network.', ko: '실험용 서비스를 네트워크에서 분리하세요.' },
        commands: ['docker service update -d --network-rm {stack}_backend checkout-trial'],
      },
    ],
    workarounds: [
      ['docker service rm checkout-trial'],
      ['docker service update -d --env-add PAYMENTS_URL=http://{payments}:8080/ {web}'],
    ],
  }),
};
