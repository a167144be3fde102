import type * as en from '../en/term.ts';

export const term: typeof en.term = {
  keep: '클래스 보관 기간',
  untilDate: '정한 날짜까지',
  untilIdle: '활동 없이 {n}일이 지날 때까지',
  lastDay: '마지막 보관일',
  lastDayHelp:
    '이 날이 지나면 실습 내용과 성적까지 모두 삭제되니, 성적을 내보낼 여유를 두세요. 날짜는 나중에 바꿀 수 있고, 이 서버에서는 {date}까지 고를 수 있어요.',
  password: '서버 비밀번호',
  heading: '보관 기간',
  keptUntil: '아무도 접속하지 않아도 {date}까지 보관돼요.',
  keptWhileUsed:
    '활동 없이 {n}일이 지나면 삭제돼요. 지금 기준으로는 {date}이에요. 쉬는 기간에도 남겨 두려면 마지막 보관일을 정하세요.',
  saveDate: '날짜 저장',
  teacherLink: '강사용 링크',
  teacherLinkHelp:
    '강사용 링크를 안전한 곳에 보관하세요. 브라우저에 저장된 정보가 지워지면 이 링크로만 다시 들어올 수 있어요. Safari는 7일 동안 방문하지 않은 사이트의 정보를 지워요.',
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
  assistantGone: '더 이상 쓸 수 없는 조교용 링크예요. 강사가 링크를 재발급했거나 폐기했거나, 클래스가 끝났어요.',
  archive: '클래스 이전과 백업',
  exportHelp:
    '파일에는 모든 학습자의 정보와 실습 내용, 성적이 들어 있으니 유출되지 않게 주의하세요. 다른 서버의 “강의에 활용하기” 페이지에서 가져올 수 있어요.',
  export: '클래스 내보내기',
  import: '클래스 가져오기',
  gone: '이 링크로는 클래스를 열 수 없어요. 링크를 재발급했다면 재발급한 브라우저의 설정 탭에서 새 링크를 복사하세요. 클래스를 끝내거나 보관 기간이 지나면 실습 내용과 성적까지 모두 삭제돼요. 내보낸 파일이 있으면 다시 가져올 수 있고, 없으면 서버 운영자에게 백업이 있는지 문의하세요.',
  refused: {
    'wrong password': '서버 비밀번호를 입력하지 않았거나 비밀번호가 맞지 않아요. 서버 운영자에게 확인하세요.',
    'date passed': '서버 시각으로는 이미 지난 날짜예요.',
    'too long': '이 서버에서는 그렇게 오래 보관할 수 없어요. 더 이른 날짜를 고르세요.',
    'class exists':
      '이 서버에 같은 클래스가 이미 있어서 가져오지 않았어요. 바꾸려면 현황판에서 그 클래스를 먼저 끝내세요.',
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
