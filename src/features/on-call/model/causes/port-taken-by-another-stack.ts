import type { Cause } from '../cause.ts';
import { entryOf } from '../entry.ts';
import { remarks } from '../remarks.ts';

const previewStack = 'services:\\n  site:\\n    image: nginx:1.27\\n    ports:\\n      - "{port}:80"\\n';

export const portTakenByAnotherStack: Cause = {
  id: 'port-taken-by-another-stack',
  level: 2,
  isStubborn: true,
  lesson: 'ingress',
  area: 'entry',
  // Until it's repaired, every deployment of the stack fails, and the repairs of other causes deploy it.
  excludes: 'all',
  fits: ({ caFile }) => caFile === undefined,
  details: (app) => {
    const { service } = entryOf(app);
    return {
      inject: {
        commands: [
          `mkdir /root/preview && printf '${previewStack}' > /root/preview/stack.yml`,
          `docker service rm ${service} && docker stack deploy -d -c /root/preview/stack.yml preview`,
        ],
      },
      causingStack: { name: 'preview', file: '/root/preview/stack.yml' },
      history: ['vi preview/stack.yml', 'docker stack deploy -d -c preview/stack.yml preview'],
      symptom: { failure: 'wrong page', extent: 'all' },
      remarks: remarks.testing,
      title: { en: 'Another stack took the published port', ko: '다른 스택이 공개 포트를 차지했어요' },
      event: {
        en: `The \`preview\` stack won't deploy because port {port} is in use, so someone removes \`${service}\` and tries again.`,
        ko: `{port}번 포트가 사용 중이라 \`preview\` 스택이 배포되지 않자, 누군가 \`${service}\` 서비스를 지우고 다시 배포해요.`,
      },
      explanation: {
        en: `A port that's published through the routing mesh belongs to one service in the whole swarm, whichever stack it's in. Once \`preview_site\` had port {port}, it received every request, and Swarm refused to create \`${service}\` again.`,
        ko: `라우팅 메시로 공개한 포트는 스택과 상관없이 스웜 전체에서 서비스 하나만 쓸 수 있어요. \`preview_site\` 서비스가 {port}번 포트를 차지하자 모든 요청이 그쪽으로 갔고, 스웜은 \`${service}\` 서비스를 다시 만드는 것도 거부했어요.`,
      },
      prevention: {
        en: 'Keep a list of which stack publishes which port, or share one reverse proxy that routes by domain name. Run experiments on another swarm.',
        ko: '어느 스택이 어떤 포트를 공개하는지 목록으로 관리하거나, 도메인으로 라우팅하는 리버스 프록시 하나를 함께 쓰세요. 실험은 다른 스웜에서 하세요.',
      },
      hints: [
        {
          en: 'Something answers, but not your application. Who publishes that port now?',
          ko: '응답은 오는데 우리 애플리케이션이 아니에요. 지금 그 포트를 공개한 서비스는 무엇인가요?',
        },
        {
          en: `\`preview_site\` has port {port}, and \`${service}\` is gone. Free the port before you deploy the stack again.`,
          ko: `\`preview_site\` 서비스가 {port}번 포트를 쓰고 있고, \`${service}\` 서비스는 없어졌어요. 포트를 비운 다음 스택을 다시 배포하세요.`,
        },
      ],
      diagnosis: [
        {
          run: 'docker service ls',
          purpose: { en: 'See which service publishes the port.', ko: '어느 서비스가 그 포트를 공개했는지 봐요.' },
        },
      ],
      evidence: "preview_site.*:{port}->|in use by service 'preview_site",
      repairs: [
        {
          name: {
            en: 'Move the other stack to another port, and deploy yours again.',
            ko: '다른 스택의 포트를 옮기고, 우리 스택을 다시 배포하세요.',
          },
          commands: [
            "sed -i 's/{port}:80/8090:80/' /root/preview/stack.yml",
            'docker stack deploy -d -c /root/preview/stack.yml preview',
            '{deploy}',
          ],
        },
      ],
      workarounds: [['docker stack rm preview', '{deploy}']],
    };
  },
};
