import { say } from '../../../../i18n/text.ts';
import { editDistance, nearest } from '../../../../text/nearest.ts';
import { isVariableName } from '../../../../twin/allow-list.ts';
import type { ServiceContent } from '../stack-content.ts';
import { atVariable, runningContent, servicesIn, type Context, type Draft, type Rule } from './context.ts';
import { guessAt } from './guessed-variables.ts';
import { shareNetwork } from './services.ts';

/* Findings about variables that point at a host that is nearly, but not quite, a service of the stack. */

const texts = {
  mistyped: {
    ko: '{service}의 {key|이/가} 가리키는 호스트{host}는 이 스택에 없어요. {meant|을/를} 쓰려던 건가요?',
    en: "{key} in {service} points at a host{host} that isn't in this stack. Did you mean {meant}?",
  },
  container: {
    ko: '{service}의 {key|이/가} {meant}의 container_name을 가리키는데, 스웜은 이 설정을 무시해요. 서비스 이름을 쓰세요.',
    en: "{key} in {service} points at the container_name of {meant}, which Swarm ignores. Use the service's name.",
  },
  apart: {
    ko: '{service}의 {key|이/가} {meant|을/를} 가리키는데, 두 서비스가 함께 쓰는 네트워크가 없어요.',
    en: '{key} in {service} points at {meant}, but the two services share no network.',
  },
  removed: {
    ko: '{service}의 {key|이/가} 파일에서 빠진 {meant} 서비스를 아직 가리켜요.',
    en: '{key} in {service} still points at {meant}, which is no longer in the file.',
  },
};

const hostKey = /(HOST|HOSTNAME|SERVER|ADDR|ADDRESS|ENDPOINT|BROKER|UPSTREAM|UR[LI])S?(_NAME|_?\d+)?$/i;

/** The host names without a domain in a variable: in URLs, connection strings, and lists of `host` or `host:port`. */
export function hostsIn(key: string, value: string): string[] {
  const inside = /(?::\/\/(?:[^/\s]*@)?|@tcp\(|\b(?:host|server|data source)=)([\w.-]+)/gi;
  const listed = value.split(/[,\s]+/).filter((item) => hostKey.test(key) || /:\d{2,5}$/.test(item));
  return [...[...value.matchAll(inside)].map(([, host = '']) => host), ...listed]
    .map((host) =>
      host
        .toLowerCase()
        .replace(/^tasks\.|:\d+$/g, '')
        .replace('127.0.0.1', 'localhost'),
    )
    .filter((host) => /^[a-z][\w-]*$/.test(host));
}

const namesOf = (service: string, { hostname, networks = {} }: ServiceContent): string[] =>
  [service, hostname ?? service, ...Object.values(networks).flatMap((each) => each?.aliases ?? [])].map((name) =>
    name.toLowerCase(),
  );

/** The service that a host name was probably meant to be. */
function mistakeIn(context: Context, service: string, key: string, host: string) {
  const others = servicesIn(context).filter(([name]) => name !== service);
  if (others.some(([name]) => name === host)) return { text: texts.apart, meant: host };
  const [named] = others.find(([, each]) => each.container_name?.toLowerCase() === host) ?? [];
  if (named) return { text: texts.container, meant: named };
  if (runningContent(context, host)) return { text: texts.removed, meant: host };
  const names = others.map(([name]) => name);
  const before = hostsIn(key, runningContent(context, service)?.environment?.[key] ?? '');
  const bare = host.replace(`${context.facts.name}_`, '');
  // `nearest` allows no typo in a name as short as "db".
  const isShortTypo = (name: string): boolean => name.length < 3 && editDistance(bare, name) === 1;
  const meant =
    (host === 'localhost' ? undefined : nearest(bare, names)) ??
    names.find(isShortTypo) ??
    names.find((name) => before.length === 1 && before[0] === name);
  return meant === undefined ? undefined : { text: texts.mistyped, meant };
}

export const unknownHosts: Rule = (context) => {
  const { facts, observed, showValues } = context;
  const services = servicesIn(context);
  const known = [...observed.names, ...services.flatMap(([name, content]) => namesOf(name, content))];
  // With a prefix, it's this stack under its real name, or another stack. A template's digits vary.
  const resolves = (host: string): boolean =>
    known.some(
      (name) =>
        host === name ||
        host.endsWith(`_${name}`) ||
        (name.includes('{{') && host.startsWith(name.replace(/\{\{.*/, '') || facts.name)),
    );
  return services.flatMap(([service, { environment = {}, extra_hosts: extra = [] }]) =>
    Object.entries(environment).flatMap(([key, value]): Draft[] => {
      if (!isVariableName(key) || guessAt(context, service, `environment.${key}`)) return [];
      const host = hostsIn(key, value ?? '').find(
        (each) =>
          !(resolves(each) && shareNetwork(context, service, each)) && !extra.some((entry) => entry.startsWith(each)),
      );
      const { text, meant } = (host && mistakeIn(context, service, key, host)) || {};
      if (!text || !meant) return [];
      const what = say(text, { service, key, meant, host: showValues ? { ko: `(${host})`, en: ` (${host})` } : '' });
      const place = atVariable(context, service, key);
      return [
        { kind: 'unknown-host', subject: key, weight: 'serious', ...place, what, lesson: 'service-discovery#by-name' },
      ];
    }),
  );
};
