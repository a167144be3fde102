import type * as en from '../en/import-errors.ts';

export const importErrors: typeof en.importErrors = {
  empty: '스웜 정보를 찾지 못했어요. 매니저에서 명령을 실행하고, 만들어진 파일을 통째로 넣으세요.',
  cut: '내용이 중간에 끊겼어요. 붙여 넣는 대신 swarm.json 파일을 열어 보세요.',
  off: '이 파일에는 정상인 매니저가 없어요. 동작 중인 매니저에서 명령을 실행하세요.',
  big: '노드가 100대를 넘어서 실습으로 만들 수 없어요.',
  long: '파일이 64MB를 넘어서 실습으로 만들 수 없어요.',
  encoding: '텍스트 파일이 아닌 것 같아요. UTF-8로 저장한 뒤 다시 열어 보세요.',
};
