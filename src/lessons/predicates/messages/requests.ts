import { text } from '../../../i18n/text.ts';

/** Messages about published ports, and the requests that were sent during a step. */
export const requestMessages = {
  // Published ports
  noPorts: text('{S|이/가} 아직 포트를 공개하지 않았어요.', "{S} doesn't publish a port yet."),
  ports: text(
    '{S}의 포트가 {have|으로/로} 공개돼 있어요. {want|이어야/여야} 해요.',
    '{S} publishes {have}, but it should publish {want}.',
  ),
  portMode: text(
    '{S}의 포트가 {have} 모드로 공개돼 있어요. {want} 모드여야 해요.',
    '{S} publishes its port in {have} mode, but it should use {want} mode.',
  ),
  morePorts: text('{S|이/가} 아직 {have} 포트를 공개하고 있어요.', '{S} still publishes {have}.'),
  // Responses
  answered: text(
    '{H}의 {p}번 포트에서 받은 응답이 {have}개예요. {n}개가 필요해요.',
    "You've had {have|response/responses} from port {p} on {H}, and you need {n}.",
  ),
  notAnswered: text(
    '{H}의 {p}번 포트에서 받은 응답이 아직 없어요.',
    "You haven't had a response from port {p} on {H} yet.",
  ),
  answeredAt: text(
    '{p}번 포트에서 받은 응답이 {have}개예요. {n}개가 필요해요.',
    "You've had {have|response/responses} from port {p}, and you need {n}.",
  ),
  notAnsweredAt: text('{p}번 포트에서 받은 응답이 아직 없어요.', "You haven't had a response from port {p} yet."),
  answeredBy: text(
    '지금까지 {S}의 태스크 {d}개가 응답했어요. {n}개가 응답해야 해요.',
    'So far, {d} {S} {d:task has/tasks have} answered, and you need {n}.',
  ),
  noneAnswered: text('요청에 응답한 {S} 태스크가 아직 없어요.', 'No {S} task has answered a request yet.'),
  notViewed: text(
    '{p}번 포트의 페이지를 아직 브라우저에서 열지 않았어요.',
    "You haven't opened port {p} in the browser yet.",
  ),
  noDetour: text(
    '{S} 태스크가 없는 노드를 거쳐 받은 응답이 아직 없어요.',
    "You haven't had a response through a node that runs no {S} task yet.",
  ),
  notServed: text(
    '지금 실행 중인 {S} 태스크에서 아직 {have} 응답을 받지 못했어요.',
    'No running {S} task has answered with {have} yet.',
  ),
  samePage: text('{S}의 태스크가 모두 같은 페이지로 응답했어요.', 'Every {S} task answered with the same page.'),
  notTurnedAway: text(
    '{S}의 태스크가 모두 실행 중일 때 거부된 요청이 아직 없어요.',
    'No request has been refused yet while all the {S} tasks were running.',
  ),
  // Between services
  notAsked: text('{S}에서 {name|으로/로} 보낸 요청이 아직 없어요.', "{S} hasn't sent a request to {name} yet."),
  unknown: text('{S}에서 {name|을/를} 호출할 수 없어요.', "{S} can't reach {name}."),
  notSole: text('{name}에도 {S} 별칭이 있어요.', '{name} also answers to the name {S}.'),
  notReceived: text(
    '{S|이/가} {name}에서 아직 {have} 응답을 받지 못했어요.',
    "{S} hasn't received {have} from {name} yet.",
  ),
  notOutlasted: text(
    '{S|이/가} {n}분 동안 유휴 상태였던 연결을 다시 쓴 적이 아직 없어요.',
    "{S} hasn't yet reused a connection that was idle for {n|minute/minutes}.",
  ),
  notMeasured: text(
    '{P|이/가} {S}의 태스크 {n}개 중 {have}개에서 메트릭을 수집했어요.',
    '{P} has scraped {have} of {n} {S} tasks.',
  ),
  noneMeasured: text('{P|이/가} 아직 {S}의 메트릭을 수집하지 않았어요.', "{P} hasn't scraped any {S} task yet."),
  notRang: text(
    '{S}에서 {have} 알림이 발생한 것을 아직 확인하지 못했어요.',
    "{S} hasn't reported {have} as firing yet.",
  ),
  // Proxies
  notForwarded: text(
    '{P|이/가} {p}번 포트로 온 요청을 아직 {S|으로/로} 전달하지 않았어요.',
    "{P} hasn't forwarded a request from port {p} to {S} yet.",
  ),
  notForwardedYet: text(
    '아직 {P|을/를} 거쳐 {S}의 {have} 응답을 받지 못했어요.',
    'No {have} response from {S} has come through {P} yet.',
  ),
  callerUnknown: text(
    '{S}의 응답에 아직 방문자의 실제 IP 주소가 나오지 않아요.',
    "{S} doesn't see the visitor's real IP address yet.",
  ),
  notRedirected: text(
    '{P|이/가} 80번 포트로 온 요청을 아직 HTTPS로 리다이렉트하지 않았어요.',
    "{P} hasn't redirected a request from port 80 to HTTPS yet.",
  ),
  notViaVip: text(
    '{P|이/가} 아직 {S}의 VIP로 요청을 보내지 않아요.',
    "{P} isn't sending requests to {S}'s virtual IP yet.",
  ),
  // During updates
  lost: text('{S}에 보낸 요청 {have}개가 실패했어요.', '{have|request/requests} to {S} failed.'),
  lostInRelease: text(
    '{S|을/를} 업데이트하는 동안 요청 {have}개가 실패했어요. 원인을 고치고 다시 업데이트하세요. 이미지가 그대로라면 `--force`를 붙이세요.',
    '{have|request/requests} failed while {S} was updating. Fix the cause, then update it again, with `--force` if the image stays the same.',
  ),
  watching: text(
    '업데이트가 끝났어요. 뒤늦게 실패하는 요청이 없는지 {n}초 더 지켜볼게요.',
    'The update has finished. Watching for late failures for {n|more second/more seconds}.',
  ),
  untried: text(
    '{S}의 업데이트를 시작한 뒤로 응답을 받은 요청이 없어요.',
    "No request has been answered since {S}'s update began.",
  ),
  noLoad: text(
    '{S|을/를} 업데이트하는 동안 응답을 받은 요청이 없어요. 요청을 보내면서 업데이트하세요.',
    'No request was answered while {S} was updating. Keep sending requests during the update.',
  ),
};
