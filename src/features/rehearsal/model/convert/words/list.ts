import { text } from '../../../../../i18n/text.ts';

/** What `swarmbox convert` prints around the list. */
export const listWords = {
  attention: text('배포하기 전에 확인할 항목', 'Before you deploy'),
  routine: text('그 밖에 바뀐 점', 'Routine changes'),
  folded: text(
    '그 밖에 {n}가지가 바뀌었어요. 이유와 다른 선택지는 --all을 붙이면 나와요.',
    'Add --all to see {n} routine {n|change|changes}, with reasons and other choices.',
  ),
  alone: text('하나만 따로 정할 때 쓰는 ID:', 'To decide one alone, use its own ID:'),
  open: text('직접 결정해야 하는 항목', 'Only you can decide'),
  lesson: text('수업:', 'Lesson:'),
  notReady: text(
    '아직 배포할 수 없어요. 결정하지 않은 항목이 있는 동안에는 Docker가 {file|을/를} 거부해요. 항목마다 --choose를 하나씩 붙여서 같은 명령을 다시 실행하세요: {names}',
    'Not ready: Docker refuses {file} while a decision is open. Run this command again with one --choose for each of: {names}',
  ),
  ready: text(
    '스택 {name|을/를} 만들었어요. 실제로 뜨는지 아래 명령으로 리허설한 뒤 {file|을/를} 따라 배포하세요.',
    'Wrote the stack {name}. Before you follow {file}, rehearse it to see whether it comes up:',
  ),
};
