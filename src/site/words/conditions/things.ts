import type { Locale } from '../index.ts';
import { code, count, object, subject, times, withParticle } from './parts.ts';

/* Conditions on requests, files, secrets, configs, volumes, networks and containers. */

/** The pattern of a check's name, and a function that puts the matched parts into words. */
export type ConditionRow = readonly [RegExp, (...values: string[]) => Readonly<Record<Locale, string>>];

const kinds: Readonly<Record<string, Readonly<Record<Locale, string>>>> = {
  secret: { ko: '시크릿', en: 'the secret' },
  config: { ko: '컨피그', en: 'the config' },
  volume: { ko: '볼륨', en: 'the volume' },
  bind: { ko: '바인드 마운트', en: 'the bind mount' },
  tmpfs: { ko: 'tmpfs', en: 'the tmpfs' },
};
const kind = (name: string, locale: Locale): string => kinds[name]?.[locale] ?? name;

export const thingRows: readonly ConditionRow[] = [
  [
    /^up\(([^,]+),(\d+)\)$/,
    (v, n) => ({
      ko: `${code(v)} 스택의 서비스 ${n}개가 모두 실행 중`,
      en: `All ${n} services of the stack ${code(v)} are up`,
    }),
  ],
  [
    /^closed\((.+)\)$/,
    (s) => ({ ko: `${withParticle(s, subject)} 공개한 포트 없음`, en: `${code(s)} publishes no port` }),
  ],
  [
    /^together\(([^,]+),(.+)\)$/,
    (s, t) => ({
      ko: `${withParticle(s, subject)} ${withParticle(t, object)} 호출할 수 있음`,
      en: `${code(s)} can reach ${code(t)}`,
    }),
  ],
  [
    /^apart\(([^,]+),(.+)\)$/,
    (s, t) => ({
      ko: `${withParticle(s, subject)} ${withParticle(t, object)} 호출할 수 없음`,
      en: `${code(s)} cannot reach ${code(t)}`,
    }),
  ],
  [
    /^unaltered\((.+)\)$/,
    (s) => ({
      ko: `${withParticle(s, object)} 다시 배포해도 바뀌는 것이 없음`,
      en: `Deploying ${code(s)} again changes nothing`,
    }),
  ],
  [
    /^viewed\((.+)\)$/,
    (p) => ({
      ko: `브라우저에서 ${code(p)}번 포트의 페이지를 엶`,
      en: `The page on port ${code(p)} was opened in the browser`,
    }),
  ],
  [
    /^redeployed\((.+)\)$/,
    (s) => ({ ko: `${withParticle(s, object)} 다시 배포함`, en: `${code(s)} has been deployed again` }),
  ],
  [
    /^votes\(([^)]+)\)>=(\d+)$/,
    (s, n) => ({
      ko: `${code(s)}에 저장된 표 ${n}개 이상`,
      en: n === '1' ? `A vote is stored in ${code(s)}` : `${n} votes are stored in ${code(s)}`,
    }),
  ],
  [
    /^outlived\((.+)\)$/,
    (s) => ({ ko: `컨테이너가 교체돼도 ${code(s)}에 남은 표`, en: `Votes survive a new container of ${code(s)}` }),
  ],
  [
    /^opens\(([^,]+),(.+)\)$/,
    (s, p) => ({ ko: `${code(s)}의 비밀번호는 ${code(p)}`, en: `${code(s)} accepts the password ${code(p)}` }),
  ],
  [
    /^http\(any:(\d+)\)>=(\d+)$/,
    (port, n) => ({
      ko: `${code(port)}번 포트에서 응답 ${n}개 이상`,
      en: `Port ${code(port)} has answered at least ${times(n)}`,
    }),
  ],
  [
    /^http\((.+)\)>=(\d+)$/,
    (place, n) => ({
      ko: `${code(place)}에서 응답 ${n}개 이상`,
      en: `${code(place)} has answered at least ${times(n)}`,
    }),
  ],
  [
    /^by\((.+)\)>=(\d+)$/,
    (s, n) => ({
      ko: `${code(s)}의 태스크 ${n}개 이상이 응답`,
      en: n === '1' ? `A task of ${code(s)} has answered` : `${n} different tasks of ${code(s)} have answered`,
    }),
  ],
  [
    /^lost\((.+)\)=0$/,
    (s) => ({ ko: `${code(s)}에 보낸 요청 중 실패 없음`, en: `No request to ${code(s)} has failed` }),
  ],
  [
    /^file\(([^,]+),(.+)~(.+)\)$/,
    (s, path, text) => ({
      ko: `${code(s)}의 ${code(path)}에 ${withParticle(text, subject)} 있음`,
      en: `${code(path)} in ${code(s)} contains ${code(text)}`,
    }),
  ],
  [
    /^vol\(([^,]+),(.+)~(.+)\)$/,
    (v, path, text) => ({
      ko: `볼륨 ${code(v)}의 ${code(path)}에 ${withParticle(text, subject)} 있음`,
      en: `${code(path)} in the volume ${code(v)} contains ${code(text)}`,
    }),
  ],
  [
    /^vol\(([^,]+),(.+)\)$/,
    (h, v) => ({
      ko: `${code(h)}에 볼륨 ${withParticle(v, subject)} 있음`,
      en: `${code(h)} has the volume ${code(v)}`,
    }),
  ],
  [/^secret\((.+)\)$/, (v) => ({ ko: `시크릿 ${withParticle(v, subject)} 있음`, en: `The secret ${code(v)} exists` })],
  [
    /^!secret\((.+)\)$/,
    (v) => ({ ko: `시크릿 ${withParticle(v, subject)} 없음`, en: `The secret ${code(v)} is gone` }),
  ],
  [
    /^config\(([^~]+)~(.+)\)$/,
    (v, text) => ({
      ko: `컨피그 ${code(v)}의 내용에 ${withParticle(text, subject)} 있음`,
      en: `The config ${code(v)} contains ${code(text)}`,
    }),
  ],
  [/^config\((.+)\)$/, (v) => ({ ko: `컨피그 ${withParticle(v, subject)} 있음`, en: `The config ${code(v)} exists` })],
  [
    /^mounted\(([^,]+),(\w+) (.*)->(.+)\)$/,
    (s, k, source, target) => ({
      ko: `${code(s)}의 ${code(target)}에 ${kind(k, 'ko')}${source ? ` ${code(source)}` : ''}${k === 'bind' ? '' : ' 마운트'}`,
      en: `${code(s)} has ${kind(k, 'en')}${source ? ` ${code(source)}` : ''} at ${code(target)}`,
    }),
  ],
  [
    /^!mounted\(([^,]+),(\w+) (.+)\)$/,
    (s, k, source) => ({
      ko: `${withParticle(s, subject)} ${kind(k, 'ko')} ${withParticle(source, object)} 쓰지 않음`,
      en: `${code(s)} does not use ${kind(k, 'en')} ${code(source)}`,
    }),
  ],
  [
    /^!env\(([^,]+),password\)$/,
    (s) => ({ ko: `${code(s)}의 환경 변수에 비밀번호 없음`, en: `No password in the environment of ${code(s)}` }),
  ],
  [
    /^net\(([^,]+),([^,]+)(?:,(.+))?\)$/,
    (n, driver, subnet) => ({
      ko: `${driver} 네트워크 ${withParticle(n, subject)} 있음${subnet ? ` (${subnet})` : ''}`,
      en: `The ${driver} network ${code(n)} exists${subnet ? ` (${subnet})` : ''}`,
    }),
  ],
  [
    /^joined\(([^,]+),(.+)\)$/,
    (s, n) => ({ ko: `${withParticle(s, subject)} ${code(n)}에 연결됨`, en: `${code(s)} is attached to ${code(n)}` }),
  ],
  [
    /^attached\((.+)\)$/,
    (v) => ({
      ko: `일반 컨테이너 ${withParticle(v, subject)} 오버레이에 연결됨`,
      en: `The standalone container ${code(v)} is attached to an overlay`,
    }),
  ],
  [
    /^vip\(([^,]+),(.+)\)$/,
    (s, n) => ({ ko: `${code(n)}에 ${code(s)}의 VIP가 있음`, en: `${code(s)} has a virtual IP on ${code(n)}` }),
  ],
  [
    /^knows\(([^,]+),(.+)\)>=(\d+)$/,
    (s, name, n) => ({
      ko: `${withParticle(s, subject)} 호출한 ${code(name)}의 태스크 ${n}개 이상이 응답`,
      en: `${n} tasks of ${code(name)} have answered ${code(s)}`,
    }),
  ],
  [
    /^knows\(([^,]+),(.+)\)$/,
    (s, n) => ({
      ko: `${withParticle(s, subject)} ${withParticle(n, object)} 이름으로 호출`,
      en: `${code(s)} reaches ${code(n)} by name`,
    }),
  ],
  [
    /^received\(([^,]+),([^~]+)~(.+)\)$/,
    (s, name, have) => ({
      ko: `${withParticle(s, subject)} ${code(name)}에서 ${code(have)} 응답을 받음`,
      en: `${code(s)} has received ${code(have)} from ${code(name)}`,
    }),
  ],
  [
    /^serves\(([^~]+)~(.+)\)$/,
    (s, have) => ({
      ko: `${withParticle(s, subject)} ${code(have)} 화면을 보냄`,
      en: `${code(s)} answers with ${code(have)}`,
    }),
  ],
  [
    /^behind\(([^,]+),(.+):(\d+)~(.*)\)$/,
    (proxy, s, port, have) => ({
      ko: `${withParticle(proxy, subject)} ${port}번 포트의 요청을 ${code(s)}에 전달${have === '' ? '' : `: ${code(have)}`}`,
      en: `${code(proxy)} passes requests on port ${port} to ${code(s)}${have === '' ? '' : `: ${code(have)}`}`,
    }),
  ],
  [
    /^tellsCaller\(([^,]+),(.+)\)$/,
    (_, s) => ({
      ko: `${code(s)}의 응답에 요청한 호스트의 주소가 있음`,
      en: `${code(s)} knows the address of the host that asked`,
    }),
  ],
  [
    /^redirects\((.+)\)$/,
    (s) => ({ ko: `${withParticle(s, subject)} HTTP를 HTTPS로 보냄`, en: `${code(s)} redirects HTTP to HTTPS` }),
  ],
  [
    /^sole\((.+)\)$/,
    (s) => ({
      ko: `${code(s)}라는 이름에 서비스 ${code(s)}만 응답`,
      en: `Only the service ${code(s)} answers to its name`,
    }),
  ],
  [
    /^measured\((.+),(.+)\)$/,
    (from, s) => ({
      ko: `${withParticle(from, subject)} ${code(s)}의 태스크마다 값을 받음`,
      en: `${code(from)} gets values from each task of ${code(s)}`,
    }),
  ],
  [
    /^rang\((.+),(.+)\)$/,
    (s, alert) => ({
      ko: `${code(s)}에서 ${code(alert)} 알림 확인`,
      en: `${code(s)} says that ${code(alert)} is firing`,
    }),
  ],
  [
    /^room\((.+)\)$/,
    (host) => ({ ko: `${code(host)}의 디스크에 빈 공간이 있음`, en: `The disk of ${code(host)} has room` }),
  ],
  [
    /^limited\((.+)\)$/,
    (s) => ({ ko: `${code(s)}의 로그 크기에 제한이 있음`, en: `The logs of ${code(s)} are limited` }),
  ],
  [
    /^outlasts\((.+)\)>=([\d.]+)$/,
    (s, n) => ({
      ko: `${code(s)}의 연결이 ${n}분 동안 조용해도 유지됨`,
      en: `A connection of ${code(s)} survives ${n} quiet minutes`,
    }),
  ],
  [
    /^ctr\(([^,]+),(.+)\)$/,
    (h, v) => ({
      ko: `${code(h)}에 컨테이너 ${withParticle(v, subject)} 있음`,
      en: `${code(h)} has the container ${code(v)}`,
    }),
  ],
  [
    /^mgrs(=|>=)(\d+)$/,
    (sign, n) => ({
      ko: `응답하는 매니저 ${n}대${sign === '=' ? '' : ' 이상'}`,
      en: sign === '=' ? `${count(n, 'manager')} ${n === '1' ? 'answers' : 'answer'}` : `${n} or more managers answer`,
    }),
  ],
  [
    /^spec\(([^,]+),(label|env) (.+)\)$/,
    (s, what, want) => ({
      ko: `${code(s)}에 ${what === 'label' ? '라벨' : '환경 변수'} ${withParticle(want, subject)} 있음`,
      en: `${code(s)} has the ${what === 'label' ? 'label' : 'environment variable'} ${code(want)}`,
    }),
  ],
  [/^leader$/, () => ({ ko: '리더가 있음', en: 'There is a leader' })],
  [/^!leader$/, () => ({ ko: '리더가 없음', en: 'There is no leader' })],
];
