import { text } from '../../../../../i18n/text.ts';

export const comparisonWords = {
  same: text(
    '에뮬레이터에서 대역 이미지로 양쪽을 실행해 비교했어요. 직접 고른 것 말고는 컨테이너가 받는 것이 같고, 마운트에 쓴 파일과 라우트도 그대로예요. 실제 이미지에 달린 것은 DEPLOY.md가 옮기기 전에 확인해요.',
    'Both were run in the emulator with stand-in images. Apart from your choices, each container gets the same, and keeps its files and routes. DEPLOY.md asks your real containers about the rest.',
  ),
  incomplete: text(
    '비교하지 못했어요. 에뮬레이터의 Compose에서 이 프로젝트가 시작되지 않아요: {message}',
    "Not compared, because the project doesn't start under the emulated Compose: {message}",
  ),
  tooLarge: text(
    '서비스가 {message}개를 넘어서 비교하지 않았어요.',
    'Not compared, because the project has more than {message} services.',
  ),
  refused: text(
    '변환기의 버그예요. 에뮬레이터의 스웜에서 이 스택이 시작되지 않아요: {message}',
    "The stack doesn't start on the emulated swarm, which is a bug in the converter: {message}",
  ),
  editRefused: text(
    '비교하지 못했어요. 고친 stack.yml이 에뮬레이터의 스웜에서 시작되지 않아요: {message}',
    "Not compared, because your version of stack.yml doesn't start on the emulated swarm: {message}",
  ),
  losesData: text(
    'stack.yml을 고쳐서 기존 데이터를 찾지 못하거나 쓰지 못하게 돼요: {names}. 볼륨 이름과 제약 조건을 확인하세요.',
    "After your edits of stack.yml, the existing data is missing or read-only in {names}. Check the volumes' names and the constraints.",
  ),
  edited: text(
    'stack.yml을 고쳐서 컨테이너가 받는 것이 달라졌어요. 의도한 것인지 확인하세요: {names}',
    'Your edits of stack.yml change what the containers get. Check that you mean to: {names}',
  ),
  fault: text(
    '직접 고르지 않은 차이가 있어요. 변환기의 버그이니 배포하기 전에 stack.yml에서 직접 확인하세요: {names}',
    "You didn't choose these differences, which is a bug in the converter. Check them in stack.yml before you deploy: {names}",
  ),
};
