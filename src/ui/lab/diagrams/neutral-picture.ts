import type { ServiceView } from '../../../lab/index.ts';
import { fill } from '../../words/index.ts';
import { networksDiagramWords } from '../../words/sections/networks-diagram.ts';
import { code } from '../map/model/code.ts';
import type { Picture, Shape } from '../map/model/picture.ts';
import { plainPicture } from '../map/model/plain-picture.ts';
import { portsByService, type PublishedPort } from '../map/model/published-ports.ts';
import { ownAbandonedRequest } from '../why/problems.ts';
import type { Scene } from './diagram.ts';
import { serviceName } from './spec.ts';

const mostServices = 3;

/** How the learner's request ended, which their terminal has told them already. */
export function outcomeOf({ view, request, command, locale }: Scene): string | undefined {
  const { says } = networksDiagramWords[locale];
  if (!request) return ownAbandonedRequest(view, command) ? says.givenUp : undefined;
  const { from, to, port, status } = request;
  const target = code(`${from === to ? 'localhost' : to}:${port}`);
  return status === undefined ? fill(says.unanswered, { target }) : fill(says.status, { target, status });
}

/**
 * What the diagrams about requests show without their details: the tasks, the ports to try, and the outcome that the
 * learner has seen anyway. Where a port is open, or where visitors go, could be the answer.
 */
export function neutralPicture(scene: Scene): Picture {
  const { view, hosts, request, locale, t } = scene;
  const w = networksDiagramWords[locale];
  const plain = plainPicture(view, hosts, t);
  const byService = portsByService(view).slice(-mostServices);
  const portsOf = ([{ name }, ports]: [ServiceView, PublishedPort[]]): Shape[] => [
    serviceName({ name }),
    { is: 'ports', ports },
  ];
  return {
    ...plain,
    hasVisitorPaths: false,
    above: [
      ...(plain.above ?? []),
      ...(byService.length > 0 ? [{ is: 'row', shapes: byService.flatMap(portsOf) } as const] : []),
    ],
    sentence: outcomeOf(scene) ?? (plain.sentence || w.says.neutral),
    question: request && { question: { about: 'request', id: request.id } },
  };
}
