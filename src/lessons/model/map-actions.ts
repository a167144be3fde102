import type { Action, MapAction } from './schema.ts';
import { say, type Text } from '../../i18n/text.ts';

/* Texts that describe actions on the map, for hints and solutions. */

type Values = Readonly<Record<string, string | number>>;

const onMap = (ko: string, en: string, values: Values = {}): Text =>
  say({ ko: `클러스터 화면에서 ${ko}`, en: `In the cluster view, ${en}` }, values);

/** Describes an action in the menu under a host. */
const inMenu = (host: string, ko: string, en: string, values: Values = {}): Text =>
  onMap(`{host}의 도구 메뉴를 열고 ${ko}`, `open the tools menu of {host} and ${en}`, { host, ...values });

const descriptions: { [K in MapAction['type']]: (action: Extract<MapAction, { type: K }>) => Text } = {
  power: ({ host, on }) =>
    on
      ? onMap('{host}의 전원을 켜요.', 'switch {host} on.', { host })
      : onMap('{host}의 전원을 꺼요.', 'switch {host} off.', { host }),
  engine: ({ host, running }) =>
    running
      ? inMenu(host, '엔진을 시작해요.', 'start the engine.')
      : inMenu(host, '엔진을 멈춰요.', 'stop the engine.'),
  link: ({ between: [a, b], cut, oneWay }) => {
    if (!cut) return inMenu(a, '{b} 케이블을 다시 꽂아요.', 'plug in the cable to {b} again.', { b });
    return oneWay
      ? inMenu(a, '{b} 연결을 한쪽만 끊어요.', 'cut the link to {b} one way.', { b })
      : inMenu(a, '{b} 연결을 끊어요.', 'cut the link to {b}.', { b });
  },
  'link.quality': ({ between: [a, b], latency, loss }) => {
    if (loss > 0) return inMenu(a, '{b} 연결에 패킷 손실을 일으켜요.', 'make the link to {b} lossy.', { b });
    return latency > 0
      ? inMenu(a, '{b} 연결을 느리게 해요.', 'make the link to {b} slow.', { b })
      : inMenu(a, '{b} 연결을 정상으로 되돌려요.', 'set the link to {b} back to normal.', { b });
  },
  disk: ({ host, full }) =>
    full
      ? inMenu(host, '디스크를 가득 채워요.', 'fill the disk.')
      : inMenu(host, '디스크 공간을 확보해요.', 'free up the disk.'),
  clock: ({ host, skew }) =>
    skew === 0
      ? inMenu(host, '시계를 맞춰요.', 'correct the clock.')
      : inMenu(host, '시계를 틀리게 해요.', 'set the clock wrong.'),
  registry: ({ reachable, slowness }) => {
    if (!reachable) return onMap('레지스트리 연결을 끊어요.', 'cut off the registry.');
    return slowness > 1
      ? onMap('레지스트리를 느리게 해요.', 'make the registry slow.')
      : onMap('레지스트리를 정상으로 되돌려요.', 'set the registry back to normal.');
  },
};

/** Describes an action on the map, or in the browser; undefined for other actions. */
export function describeMapAction(action: Action): Text | undefined {
  if (typeof action === 'object' && 'type' in action && action.type === 'request')
    return say({ ko: '브라우저에서 {url|을/를} 열어요.', en: 'In the browser, open {url}.' }, { url: action.url });
  if (typeof action === 'string' || !('type' in action) || !(action.type in descriptions)) return undefined;
  const describe = descriptions[action.type as MapAction['type']] as (action: Action) => Text;
  return describe(action);
}
