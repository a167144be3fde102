import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const stagingStack = (tag: string): string => `services:
  {webKey}:
    image: {image}:${tag}

networks:
  default:
    name: {stack}_frontend
    external: true
`;

const deployStaging = 'docker stack deploy -d -c /root/staging/stack.yml staging';

export const duplicateServiceAlias: Cause = {
  id: 'duplicate-service-alias',
  level: 3,
  isStubborn: true,
  lesson: 'service-discovery',
  area: 'web',
  // nginx looks the name up again and again. The application would keep its open connections.
  fits: ({ services }) => services.proxy !== undefined,
  details: ({ image, records }) => ({
    // An application that stores records doesn't start without its database, so staging runs a preview that does.
    ...(records && { own: { images: { '{image}:preview': { webApp: { title: image.webApp.title } } } } }),
    inject: {
      commands: [
        `mkdir /root/staging && printf '${stagingStack(records ? 'preview' : '{tag}').replaceAll('\n', '\\n')}' > /root/staging/stack.yml`,
        deployStaging,
      ],
    },
    causingStack: { name: 'staging', file: '/root/staging/stack.yml' },
    history: ['mkdir staging', 'vi staging/stack.yml', 'docker stack deploy -d -c staging/stack.yml staging'],
    symptom: { failure: 'wrong page', extent: 'some' },
    remarks: remarks.testing,
    title: { en: 'Two services answered to the same name', ko: '두 서비스가 같은 이름에 응답했어요' },
    event: {
      en: 'The `staging` stack joins `{stack}_frontend`, with a service that is also called `{webKey}`.',
      ko: '`{webKey}` 서비스가 똑같이 들어 있는 `staging` 스택이 `{stack}_frontend` 네트워크에 연결돼요.',
    },
    explanation: {
      en: "A service's key in its stack file becomes an alias on each of its networks, and aliases don't have to be unique. `{webKey}` resolved to both `{web}` and `staging_{webKey}`, so the proxy sent some users to the staging copy, which has no data.",
      ko: '스택 파일에 적은 서비스 키는 그 서비스가 연결된 모든 네트워크에서 별칭이 되고, 별칭은 겹쳐도 오류가 나지 않아요. `{webKey}` 이름이 `{web}` 서비스와 `staging_{webKey}` 서비스 양쪽으로 조회돼서, 프록시가 일부 사용자를 데이터가 없는 스테이징으로 보냈어요.',
    },
    prevention: {
      en: "On a network that several stacks share, use full service names such as `{web}`. Keep staging off production's networks.",
      ko: '여러 스택이 함께 쓰는 네트워크에서는 `{web}`처럼 전체 서비스 이름을 쓰세요. 스테이징은 운영 네트워크에 연결하지 마세요.',
    },
    hints: [
      {
        en: "Send several requests, and compare the answers. Do they all come from your service's tasks?",
        ko: '요청을 여러 번 보내서 응답을 비교해 보세요. 모두 우리 서비스의 태스크가 보낸 게 맞을까요?',
      },
      {
        en: 'The name `{webKey}` has two addresses on `{stack}_frontend`. Find the other service that uses it.',
        ko: '`{stack}_frontend` 네트워크에서 `{webKey}` 이름의 주소가 두 개예요. 이 이름을 쓰는 다른 서비스를 찾아보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'for i in $(seq 6); do curl -sm 2 {url}; done',
        purpose: {
          en: 'See that some answers come from an unknown container.',
          ko: '일부 응답이 모르는 컨테이너에서 오는 것을 확인해요.',
        },
      },
      {
        run: "docker service inspect -f '{{.Spec.Name}} {{json .Spec.TaskTemplate.Networks}}' $(docker service ls -q)",
        purpose: { en: "List each service's networks and aliases.", ko: '서비스마다 네트워크와 별칭을 확인해요.' },
      },
    ],
    evidence: 'staging_{webKey}.*Aliases|"staging_{webKey}": |name: {stack}_frontend\\s*$',
    repairs: [
      {
        name: {
          en: "Remove the production network from the staging stack's file, and deploy that stack.",
          ko: '스테이징 스택 파일에서 운영 네트워크를 지우고, 그 스택을 다시 배포하세요.',
        },
        commands: ["sed -i '/^networks:/,$d' /root/staging/stack.yml", deployStaging],
      },
    ],
    workarounds: [
      ['docker service update -d --network-rm {stack}_frontend staging_{webKey}'],
      ['docker stack rm staging'],
      ["sed -i 's/{webKey}:8080/{web}:8080/' {folder}/site.conf", "sed -i 's/_site_v1/_site_v2/' {file}", '{deploy}'],
    ],
  }),
};
