import type * as en from '../en/term.ts';

export const term: typeof en.term = {
  runsUntil: '클래스 운영 기간',
  untilDate: '정한 날짜까지',
  untilIdle: '활동 없이 {n}일이 지날 때까지',
  lastDay: '종료일',
  lastDayNote:
    '이 날이 지나면 클래스를 읽기만 할 수 있고, 실습 내용과 성적은 그대로 남아요. 날짜는 나중에 바꿀 수 있고, 이 서버에서는 {date}까지 고를 수 있어요.',
  password: '서버 비밀번호',
  heading: '운영 기간',
  endsOn: '클래스는 {date}에 끝나고, 그 뒤에는 읽기만 할 수 있어요.',
  endedOn: '클래스가 {date}에 끝나서 읽기만 할 수 있어요.',
  keptUntilDeleted: '실습 내용과 성적은 강사가 클래스를 삭제할 때까지 서버에 남아요.',
  deletedBy: {
    teacher: '강사가 정한 대로 {date}에 실습 내용과 성적까지 모두 삭제돼요.',
    operator: '서버 운영자가 정한 보관 기간에 따라 {date}에 실습 내용과 성적까지 모두 삭제돼요.',
  },
  endsWhenIdle:
    '종료일은 마지막 활동이나 과제 마감일의 {n}일 뒤로 계속 미뤄져요. 쉬는 기간에도 열어 두려면 종료일을 정하세요.',
  saveDate: '종료일 저장',
  reopen: '이 날까지 다시 열기',
  deletionDay: '삭제일(선택)',
  deletionDayHelp: '이 날이 지나면 실습 내용과 성적까지 모두 삭제돼요. 학습자에게도 이 날짜가 보여요.',
  scheduleDeletion: '삭제 예약',
  cancelDeletion: '삭제 예약 취소',
  teacherLink: '강사용 링크',
  teacherLinkHelp:
    '현황판으로 돌아오려면 이 링크가 필요하니 안전한 곳에 보관하세요. 잃어버리면 서버 운영자에게 새로 받을 수 있어요.',
  pasteLink:
    '여럿이 쓰는 컴퓨터에서는 링크를 열지 말고 클래스 코드 입력란에 붙여 넣으세요. 링크를 열면 다음 사람의 주소창에 추천될 수 있어요. 이미 열었다면 설정에서 링크를 재발급하세요.',
  toJoinPage: '링크 붙여 넣기',
  saveLinkFirst: '먼저 클래스 링크를 저장하세요',
  openBoard: '현황판 열기',
  replaceTeacherLink: '강사용 링크 재발급',
  replaceTeacherSure:
    '기존 링크는 다른 모든 기기에서 즉시 쓸 수 없게 되고, 조교용 링크도 함께 폐기돼요. 학습자의 개인 링크는 그대로 쓸 수 있어요.',
  replaceNow: '재발급',
  teacherLinkReplaced: '링크를 재발급했어요. 지금 새 링크를 복사해서 안전한 곳에 보관하세요.',
  assistant: '조교',
  assistantLink: '조교용 링크',
  assistantHelp:
    '조교는 학습자의 실습을 보고, 힌트를 보내고, 터미널에 함께 입력할 수 있어요. 성적표와 학번·이메일은 볼 수 없고, 수업 진행이나 설정 변경, 내보내기, 삭제도 할 수 없어요.',
  createAssistantLink: '조교용 링크 만들기',
  assistantCreated: '링크를 만들었어요. 복사해서 조교에게 보내세요.',
  copyAssistantLink: '조교용 링크 복사',
  assistantLinkCopied: '복사했어요. 이 링크가 있으면 모든 학습자의 실습을 볼 수 있으니 학습자에게는 공유하지 마세요.',
  replaceAssistantLink: '조교용 링크 재발급',
  withdrawAssistantLink: '조교용 링크 폐기',
  assistantSure: '지금 링크를 가진 사람은 모두 즉시 접속이 끊겨요.',
  withdrawNow: '폐기',
  assistantReplaced: '링크를 재발급했어요. 계속 도와줄 조교에게 새 링크를 보내세요.',
  assistantWithdrawn: '링크를 폐기해서 이제 조교는 접속할 수 없어요.',
  assistantGone: '더 이상 쓸 수 없는 조교용 링크예요. 강사가 링크를 재발급했거나 폐기했거나, 클래스를 삭제했어요.',
  archive: '클래스 이전과 백업',
  exportHelp:
    '파일에는 모든 학습자의 정보와 실습 내용, 성적이 들어 있으니 유출되지 않게 주의하세요. 다른 서버의 “강의에 활용하기” 페이지에서 가져올 수 있어요.',
  export: '클래스 내보내기',
  import: '클래스 가져오기',
  gone: '이 링크로는 클래스를 열 수 없어요. 링크가 재발급됐거나 클래스가 삭제됐어요. 서버 운영자에게 새 링크나 백업을 요청하세요. 내보낸 파일이 있으면 다시 가져올 수 있어요.',
  refused: {
    'wrong password':
      '서버 비밀번호를 입력하지 않았거나 비밀번호가 맞지 않아요. 서버를 시작할 때 나온 Teachers 링크를 열거나 서버 운영자에게 확인하세요.',
    'date passed': '서버 시각으로는 이미 지난 날짜예요.',
    'too long': '이 서버에서는 그렇게 오래 운영할 수 없어요. 더 이른 날짜를 고르세요.',
    'deleted too soon': '종료일보다 삭제일이 먼저예요. 삭제일을 늦추거나 예약을 취소하세요.',
    'class exists':
      '이 서버에 같은 클래스가 이미 있어서 가져오지 않았어요. 바꾸려면 현황판에서 그 클래스를 먼저 삭제하세요.',
    'not an archive': '클래스를 내보낸 파일이 아니에요. “클래스 내보내기”로 저장한 파일을 고르세요.',
    'damaged archive': '파일이 잘렸거나 손상돼서 아무것도 가져오지 않았어요. 클래스를 다시 내보내세요.',
    'newer archive': '더 최신 버전의 Swarmbox에서 내보낸 클래스예요. 이 서버를 업그레이드한 뒤 가져오세요.',
    'too large': '요청이 너무 커서 서버나 프록시가 거부했어요. 프록시가 12MB까지 받도록 설정해야 해요.',
    'no such class': '이 클래스는 서버에서 삭제됐어요.',
    'no such lesson': '서버의 과정에 없는 수업이에요. 페이지를 새로고침하세요.',
    'no such learner': '이제 이 클래스에 없는 학습자예요.',
    'too many assignments': '과제는 클래스마다 200개까지 낼 수 있어요.',
    'not understood': '서버가 받을 수 없는 값이에요. 입력을 확인하거나 페이지를 새로고침하세요.',
  },
};
