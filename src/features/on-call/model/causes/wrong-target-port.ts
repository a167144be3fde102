import type { Cause } from '../cause.ts';
import { entryOf } from '../entry.ts';
import { remarks } from '../remarks.ts';

export const wrongTargetPort: Cause = {
  id: 'wrong-target-port',
  level: 1,
  lesson: 'ingress',
  area: 'entry',
  // The tasks that a paused update leaves running would keep the old port.
  excludes: ['paused-update'],
  details: (app) => {
    const { role, service, usesHostMode } = entryOf(app);
    const [from, to] = usesHostMode ? ['target: {port}', 'target: 3000'] : ['{port}:{port}', '{port}:3000'];
    return {
      inject: { edits: [{ service: role, from, to }] },
      commit: 'Prepare for the new base image',
      symptom: { failure: 'refused', extent: 'all' },
      remarks: remarks.release,
      title: {
        en: 'The published port led to the wrong container port',
        ko: '공개한 포트가 엉뚱한 컨테이너 포트로 연결됐어요',
      },
      event: {
        en: `The stack is deployed with 3000 as the target port of \`${service}\`.`,
        ko: `\`${service}\` 서비스의 대상 포트를 3000번으로 바꾼 스택이 배포돼요.`,
      },
      explanation: {
        en: "A published port has two numbers: the one that clients connect to, and the target port inside the container. Swarm forwarded connections to port 3000, but the program listens on {port}. Swarm doesn't check that anything listens on the target port, so the tasks looked fine.",
        ko: '포트를 공개할 때는 클라이언트가 접속하는 포트와 컨테이너 안의 대상 포트를 함께 적어요. 스웜은 연결을 3000번 포트로 전달했지만, 프로그램은 {port}번 포트에서 기다리고 있었어요. 스웜은 대상 포트가 열려 있는지 확인하지 않기 때문에 태스크는 정상으로 보였어요.',
      },
      prevention: {
        en: 'Request the site through its published port after each deployment. A running task says nothing about the way to it.',
        ko: '배포할 때마다 공개한 포트로 사이트를 요청해 보세요. 태스크가 실행 중이라고 해서 요청이 거기까지 닿는 것은 아니에요.',
      },
      hints: [
        {
          en: 'All tasks are running. Follow a request from the published port into the container.',
          ko: '태스크는 모두 실행 중이에요. 공개한 포트에서 컨테이너까지 요청이 가는 길을 따라가 보세요.',
        },
        {
          en: `\`${service}\` forwards port {port} to port 3000, where nothing listens.`,
          ko: `\`${service}\` 서비스가 {port}번 포트를 3000번으로 전달하는데, 거기에는 아무것도 없어요.`,
        },
      ],
      diagnosis: [
        {
          run: `docker service ${usesHostMode ? `ps ${service}` : 'ls'}`,
          purpose: { en: 'See where the published port leads.', ko: '공개한 포트가 어디로 연결되는지 봐요.' },
        },
      ],
      evidence: '->3000/|{port}:3000|target: 3000|TargetPort\\W+3000',
      repairs: [
        {
          name: { en: 'Correct the stack file and deploy it.', ko: '스택 파일을 고쳐서 다시 배포하세요.' },
          commands: [`sed -i 's/${to}/${from}/' {file}`, '{deploy}'],
        },
      ],
      workarounds: [[`docker service rollback -d ${service}`]],
    };
  },
};
