import type { ServiceView } from '../../../lab/index.ts';
import { fill } from '../../words/index.ts';
import { networksDiagramWords } from '../../words/sections.ts';
import { code } from '../map/model/code.ts';
import type { Picture, Shape } from '../map/model/picture.ts';
import { plainPicture } from '../map/model/plain-picture.ts';
import { portsByService, type PublishedPort } from '../map/model/published-ports.ts';
import type { Scene } from './diagram.ts';

const mostServices = 3;

/**
 * What the diagrams about requests show without their details: the tasks, the ports to try, and the outcome that the
 * learner has seen anyway. Where a port is open, or where visitors go, could be the answer.
 */
export function neutralPicture({ view, hosts, request, locale, t }: Scene): Picture {
  const w = networksDiagramWords[locale];
  const plain = plainPicture(view, hosts, t);
  const byService = portsByService(view).slice(-mostServices);
  const portsOf = ([{ name }, ports]: [ServiceView, PublishedPort[]]): Shape[] => [
    { is: 'text', text: code(name) },
    { is: 'ports', ports },
  ];
  const target = request && code(`${request.from === request.to ? 'localhost' : request.to}:${request.port}`);
  return {
    ...plain,
    hasVisitorPaths: false,
    above: [
      ...(plain.above ?? []),
      ...(byService.length > 0 ? [{ is: 'row', shapes: byService.flatMap(portsOf) } as const] : []),
    ],
    sentence: target
      ? fill(request.status === undefined ? w.says.unanswered : w.says.status, { target, status: request.status ?? 0 })
      : plain.sentence || w.says.neutral,
  };
}
