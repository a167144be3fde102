import type { Locale } from '../../../../ui/words/index.ts';
import { workshopWords } from '../../words/index.ts';
import { written } from '../form/json-edits.ts';
import { exerciseDraft, type Draft, type DraftKind } from './draft.ts';

/* What a new draft starts as. */

const fence = '```';

const en = `---
title: Scale the shop
description: Deploy a stack, then give it more replicas.
---

The sale starts in an hour, and one container won't cope with the traffic.

<Step id="deploy" title="Deploy the shop">

The stack file \`shop.yml\` is already on the manager. Deploy it:

${fence}sh run
docker stack deploy -c shop.yml shop
${fence}

<Goal>Get \`shop_web\` running.</Goal>

<Hint>Run the command on \`swarm-manager\`.</Hint>

</Step>

<Step id="scale" title="Add replicas">

<Predict id="where" answer="spread">

You're about to ask for three replicas. Where will they run?

<Option id="together">All on the node that has the first one</Option>
<Option id="spread">One on each node</Option>

<Why>Swarm spreads tasks out, so that losing one node doesn't take the shop down.</Why>

</Predict>

${fence}sh run
docker service scale shop_web=3
${fence}

<Output of="tasks" />

<Goal>Run three replicas of \`shop_web\`.</Goal>

<Afterwards>

You only said how many you wanted. Swarm chose the nodes.

</Afterwards>

</Step>
`;

const ko = `---
title: 쇼핑몰 확장하기
description: 스택을 배포하고 레플리카를 늘려요.
---

한 시간 뒤면 할인 행사가 시작되는데, 컨테이너 하나로는 트래픽을 감당할 수 없어요.

<Step id="deploy" title="쇼핑몰 배포하기">

스택 파일 \`shop.yml\`은 매니저에 준비해 뒀어요. 배포해 보세요.

${fence}sh run
docker stack deploy -c shop.yml shop
${fence}

<Goal>\`shop_web\` 서비스를 띄우세요.</Goal>

<Hint>\`swarm-manager\`에서 명령을 실행하세요.</Hint>

</Step>

<Step id="scale" title="레플리카 늘리기">

<Predict id="where" answer="spread">

레플리카를 3개로 늘리면 어디에서 실행될까요?

<Option id="together">모두 첫 번째 태스크가 있는 노드에서</Option>
<Option id="spread">노드마다 하나씩</Option>

<Why>노드 하나가 죽어도 쇼핑몰이 멈추지 않도록 스웜이 태스크를 고르게 나눠요.</Why>

</Predict>

${fence}sh run
docker service scale shop_web=3
${fence}

<Output of="tasks" />

<Goal>\`shop_web\`의 레플리카를 3개로 늘리세요.</Goal>

<Afterwards>

개수만 정했는데, 어느 노드에서 실행할지는 스웜이 알아서 골랐어요.

</Afterwards>

</Step>
`;

const lab = `steps:
  deploy:
    checks:
      - { service: shop_web, running: 1 }
  scale:
    checks:
      - { service: shop_web, running: 3 }
    outputs:
      tasks:
        run: docker service ps shop_web
        columns: [NAME, NODE]
engine: 29
`;

const stack = `services:
  web:
    image: nginx
    ports:
      - 8080:80
`;

function exerciseIn(locale: Locale): Draft {
  const { title, step, text, hint } = workshopWords[locale].example;
  const setup = ['docker service create --name shop --replicas 2 nginx'];
  const goal = { checks: [{ service: 'shop', running: 6 }], hint, solution: ['docker service scale shop=6'] };
  return exerciseDraft(written({ title, engine: 29, hosts: 3, setup, steps: [{ title: step, text, ...goal }] }));
}

export function exampleIn(locale: Locale, kind: DraftKind = 'lesson'): Draft {
  if (kind === 'exercise') return exerciseIn(locale);
  const files = { [`${locale}.mdx`]: { en, ko }[locale], 'lab.yaml': lab, 'files/shop.yml': stack };
  return { id: 'scale-the-shop', files: new Map(Object.entries(files)) };
}
