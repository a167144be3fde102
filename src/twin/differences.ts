import type { Plain } from '../lab/script/guards.ts';
import type { Twin } from '../lab/index.ts';
import { list, plain, text } from './objects.ts';

/** A sentence in both languages. */
export type Text = Readonly<Record<'ko' | 'en', string>>;

const mostNames = 8;

/** A sentence that ends with a list of names; none if the list is empty. */
function about(names: readonly string[], { ko, en }: Text): Text[] {
  const [shown, more] = [names.slice(0, mostNames).join(', '), names.length - mostNames];
  if (names.length === 0) return [];
  return [
    {
      ko: `${ko}: ${shown}${more > 0 ? ` 외 ${more}개` : ''}`,
      en: `${en}: ${shown}${more > 0 ? ` and ${more} more` : ''}`,
    },
  ];
}

const counted = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;

const standIns: Text = {
  ko: '서비스의 프로그램은 실행하지 않아요. 대신 대역 프로그램이 원본과 똑같이 계속 실행되거나 끝나거나 실패하고, 모든 포트에서 HTTP 요청에 응답해요.',
  en: "The services' programs don't run here. Stand-ins keep running, finish or fail as the originals do, and answer HTTP on every port.",
};

const noData: Text = {
  ko: '시크릿의 내용, 볼륨과 바인드 마운트의 데이터, 예전 태스크와 로그는 가져오지 않았어요.',
  en: "The contents of secrets, volumes and bind mounts aren't imported, and neither are old tasks and logs.",
};

const noTasks: Text = {
  ko: '붙여 넣은 내용에 태스크가 없어서, 모든 서비스가 정상이라고 가정하고 새로 배치했어요.',
  en: 'The description lists no tasks, so all services are assumed to be healthy and are scheduled anew.',
};

/** How a lab differs from the swarm that it was imported from. */
export function differencesOf({ objects, notes }: Twin): Text[] {
  const { replaced, plugins = [], skipped = [], readdressed = [], withoutTasks = false } = notes ?? {};
  const { variables = 0, configs = 0, others = 0 } = replaced ?? {};
  // The objects may come from a link, and have any shape.
  const services = list(objects.services).map(plain);
  const names = (test: (service: Plain) => boolean): string[] =>
    services.filter(test).map(({ Spec }) => text(plain(Spec)['Name']));
  const fails = ({ Outcome, FailsOn }: Plain): boolean =>
    FailsOn !== undefined || /^(failed|rejected)$/.test(text(plain(Outcome)['State']));
  const hidden: Text = {
    ko: `비밀번호가 들어 있을 수 있는 값은 숨겼어요: 환경 변수 ${variables}개, 컨피그 ${configs}개, 그 밖의 값(인자, 헬스 체크, 라벨, 옵션) ${others}개`,
    en: `Values that could contain passwords are hidden: ${counted(variables, 'variable')}, ${counted(configs, 'config')} and ${counted(others, 'other value')} (arguments, health checks, labels and options).`,
  };
  return [
    ...(services.some(({ Outcome }) => Outcome) ? [standIns] : []),
    ...(variables + configs + others > 0 ? [hidden] : []),
    ...(services.length > 0 ? [noData] : []),
    ...(withoutTasks ? [noTasks] : []),
    ...about(names(fails), {
      ko: '원본에서 태스크가 실패하는 서비스는 이미지나 설정을 바꿀 때까지 여기서도 실패해요',
      en: 'Services whose tasks fail in the original also fail here, until their image or settings change',
    }),
    ...about(plugins, {
      ko: '플러그인 대신 Docker의 기본 드라이버를 써요',
      en: "Docker's own drivers take the place of these",
    }),
    ...about(skipped, {
      ko: '같은 이름으로 다시 참가한 노드의 예전 항목은 뺐어요',
      en: 'The old entries of nodes that rejoined are left out',
    }),
    ...about(readdressed, {
      ko: '원래 주소를 실습 환경에서 쓸 수 없는 노드에는 다른 주소를 줬어요',
      en: "These nodes have another address, because the lab can't use theirs",
    }),
  ];
}
