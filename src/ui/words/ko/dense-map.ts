import type * as en from '../en/dense-map.ts';

export const denseMap: typeof en.denseMap = {
  help: '호스트를 고르면 터미널과 작업 버튼이, 태스크를 고르면 상태가 나와요.',
  find: '호스트·태스크 찾기',
  noMatch: '조건에 맞는 호스트나 태스크가 없어요.',
  stateOnly: '상태만',
  stateOnlyHelp: '태스크를 서비스별 색 대신 상태로 표시해요',
  onlyProblems: '문제만 보기',
  services: '서비스 {n}개',
  failing: '{n}개 실패',
  tasks: '{host}, 태스크 {n}개',
  problems: '문제 {n}개',
  none: '문제 없음',
  next: '다음 문제',
};
