import { text } from '../../../i18n/text.ts';
import type { RequestView, View } from '../../../lab/index.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet, type Judgement, type Predicate } from '../predicate.ts';
import { serviceNamed } from '../shared/lookup.ts';
import { followRequests, receiverOf, senderOf, watchRequests } from '../shared/requests.ts';

/* Checks on the requests that a reverse proxy has handled during the step. */

/**
 * Judges the requests that the proxy answered with what a task of the service had told it. Each is looked at as soon as it's
 * seen, while the tasks still exist.
 */
const watchForwarded =
  (
    proxy: string,
    service: string,
    judge: (requests: readonly RequestView[], now: View) => Judgement,
  ): Predicate['begin'] =>
  (start) => {
    const newRequests = followRequests(start);
    const answers = new Set<string | undefined>();
    const found: RequestView[] = [];
    return ({ now }) => {
      for (const each of newRequests(now).filter(({ status }) => status === 200)) {
        if (senderOf(each, now) === proxy && receiverOf(each, now) === service) answers.add(each.answer);
        if (receiverOf(each, now) === proxy && answers.has(each.answer)) found.push(each);
      }
      return judge(found, now);
    };
  };

export const forwardsTo = defineCheck('proxy.forwards-to', {
  description: 'The proxy passed a request to this service and returned its response.',
  value: (is) => is.name,
  options: (is) => ({
    port: is.optional(is.port, 'The port on which the proxy received the request. The default is 80.'),
    response: is.optional(is.text, 'Text that the first line of the response must contain.'),
  }),
  defaults: () => ({ port: 80, response: '' }),
  goals: {
    forwards: text(
      '{proxy|이/가} {n}번 포트로 온 요청을 {service|으로/로} 전달함',
      '{proxy} forwards requests on port {n} to {service}',
    ),
    forwardsWith: text(
      '{proxy}의 {n}번 포트를 거쳐 {service}의 {text} 응답을 받음',
      '{proxy} forwards requests on port {n} to {service}, which answers with {text}',
    ),
  },
  messages: {
    notForwarded: text(
      '{proxy|이/가} {port}번 포트로 온 요청을 아직 {service|으로/로} 전달하지 않았어요.',
      "{proxy} hasn't forwarded a request from port {port} to {service} yet.",
    ),
    notForwardedYet: text(
      '아직 {proxy|을/를} 거쳐 {service}의 {have} 응답을 받지 못했어요.',
      'No {have} response from {service} has come through {proxy} yet.',
    ),
  },
  create: ({ goals, messages }, proxy, service, { port, response }) => ({
    goal: sentence(response ? goals.forwardsWith : goals.forwards, { proxy, service, n: port, text: response }),
    begin: watchForwarded(proxy, service, (requests) =>
      requests.some((each) => each.port === port && each.answer?.includes(response))
        ? met
        : unmet(response ? messages.notForwardedYet : messages.notForwarded, { proxy, service, port, have: response }),
    ),
  }),
});

export const passesClientIpTo = defineCheck('proxy.passes-client-ip-to', {
  description: "This service's response, through the proxy, ended with the address of the host that asked.",
  value: (is) => is.name,
  goals: {
    seesClientAddress: text(
      '{service}에 방문자의 실제 IP 주소가 전달됨',
      "{service} sees the visitor's real IP address",
    ),
  },
  messages: {
    callerUnknown: text(
      '{service}의 응답에 아직 방문자의 실제 IP 주소가 나오지 않아요.',
      "{service} doesn't see the visitor's real IP address yet.",
    ),
  },
  create: ({ goals, messages }, proxy, service) => ({
    goal: sentence(goals.seesClientAddress, { service }),
    begin: watchForwarded(proxy, service, (requests, now) =>
      requests.some(({ from, answer }) => answer?.endsWith(` ${now.hosts[from]?.address ?? '?'}`))
        ? met
        : unmet(messages.callerUnknown, { service }),
    ),
  }),
});

export const usesVipOf = defineCheck('proxy.uses-vip-of', {
  description: "The proxy's latest request to this service went to its virtual IP.",
  value: (is) => is.name,
  goals: {
    viaVip: text('{proxy|이/가} {service}의 VIP로 요청을 전달함', "{proxy} sends requests to {service}'s virtual IP"),
  },
  messages: {
    notViaVip: text(
      '{proxy|이/가} 아직 {service}의 VIP로 요청을 보내지 않아요.',
      "{proxy} isn't sending requests to {service}'s virtual IP yet.",
    ),
  },
  create: ({ goals, messages }, proxy, service) => ({
    goal: sentence(goals.viaVip, { proxy, service }),
    begin: (start) => {
      const newRequests = followRequests(start);
      let holds = false;
      return ({ now }) => {
        const addresses = Object.values(serviceNamed(now, service)?.virtualIps ?? {}).map((each) => each.split('/')[0]);
        for (const each of newRequests(now))
          if (senderOf(each, now) === proxy && receiverOf(each, now) === service) holds = addresses.includes(each.to);
        return holds ? met : unmet(messages.notViaVip, { proxy, service });
      };
    },
  }),
});

export const proxyRedirects = defineCheck('proxy.redirects', {
  description: 'The proxy answered a request to port 80 with a redirect.',
  value: (is) => is.yes,
  goals: { redirects: text('{service|이/가} HTTP 요청을 HTTPS로 리다이렉트함', '{service} redirects HTTP to HTTPS') },
  messages: {
    notRedirected: text(
      '{proxy|이/가} 80번 포트로 온 요청을 아직 HTTPS로 리다이렉트하지 않았어요.',
      "{proxy} hasn't redirected a request from port 80 to HTTPS yet.",
    ),
  },
  create: ({ goals, messages }, proxy) => ({
    goal: sentence(goals.redirects, { service: proxy }),
    begin: watchRequests((since, now) => {
      const redirects = since.filter(({ port, status = 0 }) => port === 80 && status > 300 && status < 400);
      return redirects.some((each) => receiverOf(each, now) === proxy) ? met : unmet(messages.notRedirected, { proxy });
    }),
  }),
});
