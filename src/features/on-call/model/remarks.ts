import type { Text } from '../../../i18n/text.ts';

/** What a colleague may have heard about the day's work, in several wordings. Many causes share each kind. */
export const remarks = {
  release: [
    { en: 'There was a release earlier.', ko: '아까 배포가 있었어요.' },
    { en: 'I think something was deployed not long ago.', ko: '조금 전에 뭔가 배포된 것 같아요.' },
    { en: 'I saw a deployment announced in the team chat.', ko: '팀 채팅방에 배포 공지가 올라온 걸 봤어요.' },
  ],
  smallChange: [
    { en: 'A developer deployed a small change earlier.', ko: '아까 개발팀에서 작은 변경을 배포했대요.' },
    { en: "I'm told that today's only deployment was a minor one.", ko: '오늘 배포는 사소한 것뿐이었다고 해요.' },
    { en: 'Someone mentioned pushing a quick tweak.', ko: '누가 간단한 수정을 하나 반영했다고 했어요.' },
  ],
  // Each says that the work is over, so the learner knows that whatever it left switched off may be switched on again.
  maintenance: [
    {
      en: "There was some maintenance earlier, but I'm told it's finished.",
      ko: '아까 점검 작업이 있었는데, 지금은 끝났다고 해요.',
    },
    {
      en: "Today's maintenance window is over, so everything should be back in service.",
      ko: '오늘 점검 시간은 끝났으니 전부 정상으로 돌아와 있어야 해요.',
    },
    {
      en: 'The platform team finished their maintenance and went home.',
      ko: '플랫폼팀은 점검 작업을 마치고 퇴근했어요.',
    },
  ],
  updates: [
    { en: 'I heard that updates were installed earlier.', ko: '아까 업데이트를 설치했다고 들었어요.' },
    { en: 'I heard that some software was updated today.', ko: '오늘 소프트웨어 업데이트가 있었다고 들었어요.' },
  ],
  security: [
    { en: 'The security team made some changes earlier.', ko: '아까 보안팀에서 설정을 몇 가지 바꿨대요.' },
    { en: 'We had a security review this week.', ko: '이번 주에 보안 점검이 있었어요.' },
    { en: 'People have been working through the audit findings.', ko: '요즘 보안 감사 지적 사항을 처리하고 있대요.' },
  ],
  migration: [
    { en: 'Our hosting provider moved some servers today.', ko: '오늘 호스팅 업체가 서버 몇 대를 옮겼대요.' },
    { en: 'The data center announced some work for today.', ko: '오늘 데이터 센터에서 작업이 있다는 공지를 봤어요.' },
  ],
  testing: [
    { en: 'The developers have been testing something today.', ko: '오늘 개발팀에서 뭔가 테스트하고 있대요.' },
    { en: 'A developer was trying something out earlier.', ko: '아까 개발자 한 분이 뭔가 시험해 보고 있었어요.' },
  ],
  cleanUp: [
    { en: 'Someone was tidying things up earlier.', ko: '아까 누가 정리 작업을 하고 있었어요.' },
    {
      en: 'I heard that today is clean-up day for the platform team.',
      ko: '오늘 플랫폼팀이 대청소를 한다고 들었어요.',
    },
  ],
} as const satisfies Readonly<Record<string, readonly Text[]>>;
