import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const typo = 'swarm-manger';

export const mistypedConstraint: Cause = {
  id: 'mistyped-constraint',
  level: 1,
  lesson: 'placement',
  area: 'cache',
  fits: ({ services }) => services.cache !== undefined,
  details: () => ({
    inject: { edits: [{ service: 'cache', from: 'node.role == manager', to: `node.hostname == ${typo}` }] },
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.smallChange,
    title: { en: 'A constraint had a typo in it', ko: '제약 조건에 오타가 있었어요' },
    event: {
      en: `\`{cache}\` is pinned to a host by name, but the name is misspelled as \`${typo}\`.`,
      ko: `\`{cache}\` 서비스를 호스트 이름으로 고정하면서 이름을 \`${typo}\`로 잘못 적어요.`,
    },
    explanation: {
      en: "Swarm checks a constraint's syntax, but not whether any node meets it, because such a node might join later. So the deployment succeeded and stopped the old task, while the new one stayed `Pending`.",
      ko: '스웜은 제약 조건의 문법만 검사하고, 조건에 맞는 노드가 있는지는 따지지 않아요. 그런 노드가 나중에 참가할 수도 있으니까요. 그래서 배포는 성공했고, 기존 태스크는 내려갔는데 새 태스크는 `Pending`에 머물렀어요.',
    },
    prevention: {
      en: 'Deploy with `--detach=false`, which shows a task that finds no node. With `order: start-first`, the old task keeps running in the meantime.',
      ko: '`--detach=false`로 배포하면 노드를 찾지 못한 태스크가 바로 보여요. `order: start-first`를 쓰면 그동안 기존 태스크도 계속 실행돼요.',
    },
    hints: [
      {
        en: "One service has no running task. Ask Swarm why it can't place it.",
        ko: '실행 중인 태스크가 없는 서비스가 있어요. 왜 배치하지 못하는지 확인해 보세요.',
      },
      {
        en: 'No node meets the constraint on `{cache}`. Compare it with `docker node ls`, letter by letter.',
        ko: '`{cache}` 서비스의 제약 조건에 맞는 노드가 없어요. `docker node ls`의 결과와 한 글자씩 비교해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {cache}',
        purpose: { en: 'See why the cache has no node.', ko: '캐시가 배치되지 못한 이유를 봐요.' },
      },
      {
        run: 'docker service inspect --pretty {cache}',
        purpose: { en: 'Read its constraint.', ko: '제약 조건을 읽어요.' },
      },
    ],
    evidence: typo,
    repairs: [
      {
        name: { en: 'Correct the stack file and deploy it.', ko: '스택 파일을 고쳐서 다시 배포하세요.' },
        commands: [`sed -i 's/${typo}/{manager}/' {file}`, '{deploy}'],
      },
    ],
    workarounds: [
      [`docker service update -d --constraint-rm 'node.hostname == ${typo}' {cache}`],
      ['docker service rollback -d {cache}'],
    ],
  }),
};
