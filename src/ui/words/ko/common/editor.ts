import type * as en from '../../en/common/editor.ts';

export const editor: typeof en.editor = {
  editor: '편집기',
  editorHost: '호스트',
  editorFile: '파일',
  editorOf: '{host}의 {path} 파일',
  files: '호스트의 파일',
  folderAbove: '상위 디렉터리',
  openFile: '열기',
  fullHeight: '전체 높이로 보기',
  save: '저장',
  saved: '{host}의 {path}에 저장했어요',
  notSaved: '저장 안 됨',
  discard: '변경 내용 버리기',
  discardAsk: '저장하지 않은 {path}의 변경 내용을 버릴까요?',
  changedOnHost: '저장하지 못했어요. 파일을 연 뒤에 호스트에서 내용이 바뀌었어요.',
  readsSaved:
    '편집기에서 고친 내용이 아직 저장되지 않아서, Docker는 전에 저장된 `{path}` 파일을 읽었어요. 저장한 뒤 다시 실행하세요.',
  newFile: '새 파일',
  noFile:
    '위에서 파일을 열거나, 갖고 있는 파일을 여기에 끌어다 놓으세요. 터미널에서 vi나 nano로 연 파일도 여기에 나타나요.',
  notUtf8: '{name}: 텍스트로 읽을 수 없는 파일이에요. UTF-8로 다시 저장한 다음 끌어다 놓으세요.',
  noTextFile: '{name}: 1MB 이하의 텍스트 파일만 받을 수 있어요.',
  savesHere: '저장하면 호스트의 파일이 바뀌어요',
  savedElsewhere: '저장하지 못했어요. 쓸 수 없는 경로이거나 디스크가 가득 찼어요.',
  editorKeys: {
    suggest: '자동 완성',
    find: '찾기',
    commands: '모든 명령',
    leave: '편집기에서 나가기',
    tab: 'Tab 키 전환(들여쓰기/포커스 이동)',
  },
};
