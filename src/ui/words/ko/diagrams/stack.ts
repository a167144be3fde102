import type * as en from '../../en/diagrams/stack.ts';

export const stackDiagram: typeof en.stackDiagram = {
  file: '배포한 {files}',
  services: '{stack} 스택',
  newTasks: '새 태스크',
  refused: '스택에서 쓸 수 없는 키: {keys}',
  ignored: '스택이 지원하지 않는 키: {keys}',
  standings: {
    created: '파일대로 새로 만듦',
    changed: '새 태스크가 생김',
    untouched: '새 태스크 없음',
    drifted: '파일과 다름: {keys}',
    unlisted: '파일에 없지만 계속 실행 중',
    removed: '스웜에 없음',
  },
  says: {
    neutral: '호스트별로 지금 실행 중인 컨테이너예요.',
    nothing: '스택을 배포하면 파일과 서비스가 여기에 나란히 나와요.',
    created: '파일 하나로 {stack} 스택의 서비스가 만들어졌어요.',
    changed: '이번 배포로 {names}에만 새 태스크가 생겼어요.',
    matching: '{stack} 스택의 서비스가 마지막으로 배포한 파일과 일치해요.',
    drifted: '{names} 서비스가 파일과 다르게 실행되고 있어요.',
    unlisted: '파일에서 {names} 서비스를 뺐지만, 그냥 배포해서는 지워지지 않아요.',
    refused: '{keys} 키 때문에 파일이 거부돼서 아무것도 바뀌지 않았어요.',
    removed: '{stack} 스택은 지워졌지만, 파일만 있으면 다시 띄울 수 있어요.',
  },
};
