import type { Discussion } from '../model/plan.ts';

/** Questions that a class can talk about for some minutes, each with an answer for the teacher. */
export const discussions = {
  oneServer: {
    asks: {
      ko: '서버 한 대에서 무엇이 고장 날 수 있을까요? 사용자는 그중 무엇을 알아챌까요?',
      en: 'What can fail on a single server? Which of that would your users notice?',
    },
    answer: {
      ko: '프로세스, 디스크, 전원, 네트워크, 잘못된 업데이트. 한 대뿐이면 전부 알아채요.',
      en: 'A process, a disk, the power, the network, a bad update. With one server, they notice all of it.',
    },
  },
  repairs: {
    asks: {
      ko: '무엇이 서비스를 복구하나요? 얼마나 걸리나요? 복구하지 못하는 것은 무엇인가요?',
      en: 'What repairs a service? How long does it take? What does it not repair?',
    },
    answer: {
      ko: '매니저가 새 태스크를 만들고, 태스크는 5초 뒤에 시작해요. 노드가 죽으면 알아차리는 데 10~15초가 더 걸려요. 잘못된 이미지나 설정, 사라진 데이터는 복구하지 못해요.',
      en: 'The managers create a new task, which starts after 5 seconds. If a node dies, it takes 10 to 15 seconds more to notice. A broken image, a wrong setting and lost data stay as they are.',
    },
  },
  staying: {
    asks: {
      ko: '노드가 돌아와도 실행 중인 태스크를 옮기지 않는 까닭은 무엇일까요?',
      en: 'Why does Swarm leave running tasks where they are when a node comes back?',
    },
    answer: {
      ko: '옮기려면 잘 실행 중인 태스크를 중단해야 해요. 언제 할지는 운영자가 정해요.',
      en: 'Moving one would interrupt a healthy task. You decide when that is worth it.',
    },
  },
  goodNews: {
    asks: { ko: '`0/1`이 좋은 소식일 때는 언제일까요?', en: 'When is `0/1` good news?' },
    answer: {
      ko: '끝난 잡은 `0/1 (1/1 completed)`로 나와요. 할 일을 마쳐서 실행 중인 태스크가 없는 거예요.',
      en: 'A job that is done shows `0/1 (1/1 completed)`: nothing runs, because the work is finished.',
    },
  },
  atNight: {
    asks: {
      ko: '밤에 담당자를 깨워야 하는 것은 `8/6`, Down이 된 노드, 멈춘 업데이트 중 어느 것일까요?',
      en: 'Which of these should wake somebody at night: `8/6`, a node that is Down, a paused update?',
    },
    answer: {
      ko: '멈춘 업데이트예요. 사람이 이어서 하거나 롤백할 때까지 그대로 있어요. Down이 된 노드는 다른 노드에 자리가 있고 매니저 과반수가 남아 있으면 아침까지 기다려도 돼요. `8/6`에는 그 노드가 마지막으로 알린 태스크도 들어 있어요.',
      en: 'The paused update: it stays half done until a person goes on or rolls back. A Down node can wait until morning if the others have room and most managers are alive. `8/6` still counts the tasks that such a node last reported.',
    },
  },
  token: {
    asks: { ko: '매니저 토큰은 누가 알고 있어야 할까요?', en: 'Who should know the manager token?' },
    answer: {
      ko: '매니저를 추가하는 사람만요. 토큰이 있으면 매니저로 참가해서 모든 서비스를 바꿀 수 있어요. 유출되면 바로 교체해요.',
      en: 'Only those who add managers. Whoever has it can join as a manager and change every service. Replace it as soon as it leaks.',
    },
  },
} as const satisfies Readonly<Record<string, Discussion>>;
