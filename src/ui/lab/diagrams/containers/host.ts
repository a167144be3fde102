import type { ContainerDetails, ContainersDetails, ImageDetails } from '../../../../lab/details/containers.ts';
import type { Journey } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import type { containersDiagramWords } from '../../../words/sections/containers-diagram.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Link, Shape } from '../../map/model/picture.ts';
import { containerWorkload, isUp, type Workload } from '../../map/model/workloads.ts';
import type { Scene } from '../diagram.ts';

interface HostScene extends Scene {
  readonly details: ContainersDetails;
  /** The learner's request to a host's port. */
  readonly journey: Journey | undefined;
  /** The names of the images that the host is downloading. */
  readonly pulls: readonly string[];
  readonly w: (typeof containersDiagramWords)['en'];
}

interface Part {
  readonly shapes: Shape[];
  readonly links: Link[];
}

const join = (parts: readonly Part[]): Part => ({
  shapes: parts.flatMap(({ shapes }) => shapes),
  links: parts.flatMap(({ links }) => links),
});

const stack = (is: 'row' | 'column', shapes: readonly Shape[]): Shape => ({ is, shapes, isStack: true });

/** Each image with its containers standing on it. Images that were there from the start and are unused are left out. */
export function insideOf({ name: host, workloads }: HostRow, scene: HostScene): Part {
  const { view, details, focus, journey, w } = scene;
  const containers = Object.values(view.containers)
    .filter((each) => each.host === host && each.id in details.containers && (isUp(each) || !each.taskId))
    .map((each) => workloads.find(({ container }) => container?.id === each.id) ?? containerWorkload(each));
  const imageOf = ({ container }: Workload): string => details.containers[container!.id]!.imageId;
  const images = details.images[host] ?? [];
  const isNamed = ({ tags }: ImageDetails): boolean =>
    focus.some((name) => tags.includes(name) || tags.includes(`${name}:latest`));
  const ids = new Set([
    ...containers.map(imageOf),
    ...images.flatMap((each) => (each.isNew || isNamed(each) ? each.id : [])),
  ]);
  const { shapes, links } = join(
    [...ids].map((id): Part => {
      const own = containers.filter((each) => imageOf(each) === id);
      const tags = images.find((each) => each.id === id)?.tags ?? [];
      const names =
        own.length > 0
          ? own.map(({ image }) => image)
          : [focus.find((name) => tags.includes(name) || tags.includes(`${name}:latest`)) ?? tags[0] ?? '<none>'];
      const anchor = `${host} ${id}`;
      const cards = join(own.map((each) => cardOf(each, anchor, scene)));
      const image: Shape = {
        is: 'tag',
        id: anchor,
        icon: 'layers',
        tone: 'quiet',
        text: fill(w.image, { name: listOf([...new Set(names)].map(code), 2) }),
        label: w.readOnly,
      };
      return {
        shapes: [{ ...stack('column', [stack('row', cards.shapes), image]), id: `all of ${anchor}` }],
        links: cards.links,
      };
    }),
  );
  const arriving = scene.pulls.map((name): Shape => ({
    is: 'tag',
    icon: 'save',
    tone: 'accent',
    isDashed: true,
    text: fill(w.image, { name: code(name) }),
    note: w.downloading,
  }));
  const isRefused = journey?.entry === host && journey.stop && !journey.target;
  const closed: Shape[] = isRefused
    ? [
        {
          is: 'tag',
          icon: 'cross',
          tone: 'bad',
          isDashed: true,
          text: fill(w.hostPort, { port: journey.port }),
          label: w.leadsNowhere,
        },
      ]
    : [];
  return { shapes: [...closed, stack('row', [...shapes, stack('column', arriving)])], links };
}

/** A container with what is its own, below the host's ports that lead to it. */
function cardOf(workload: Workload, image: string, scene: HostScene): Part {
  const { view, details, journey, focus, w } = scene;
  const { id, container, owner, word } = workload;
  const own = details.containers[container!.id]!;
  const isRunning = isUp(container);
  const isDimmed = focus.length > 0 && !focus.includes(owner);
  const nameOf = (port: number, protocol: string): string =>
    protocol === 'tcp' ? String(port) : `${port}/${protocol}`;
  const published = join(
    own.ports.map(({ published: port, target, protocol }): Part => {
      const dialed = journey?.target?.id === container!.id && journey.port === port ? journey : undefined;
      const pulse = dialed?.at ?? (view.visitors?.port === port ? view.visitors.recent.at(-1)?.at : undefined);
      const [from, to] = [`${id} from ${nameOf(port, protocol)}`, `${id} ${nameOf(target, protocol)}`];
      return {
        shapes: [
          {
            is: 'tag',
            id: from,
            icon: 'port',
            tone: 'accent',
            isDimmed,
            isOptional: isDimmed,
            text: fill(w.hostPort, { port: nameOf(port, protocol) }),
          },
        ],
        links: [{ from, to, pulse, tone: 'accent', isArrow: true, stops: dialed?.stop && 'at end' }],
      };
    }),
  );
  const targets = own.ports.map(({ target, protocol }) => nameOf(target, protocol));
  const inner = [...new Set([...targets, ...own.exposed.map((port) => port.replace('/tcp', ''))])].map(
    (port): Shape => ({
      is: 'tag',
      id: `${id} ${port}`,
      text: fill(w.ownPort, { port }),
      tone: targets.includes(port) ? 'accent' : undefined,
    }),
  );
  const tone = journey?.target?.id !== container!.id ? undefined : journey.stop ? 'bad' : 'good';
  const card: Shape = {
    is: 'column',
    id: `card ${id}`,
    tone: 'plain',
    isDashed: !isRunning,
    isDimmed,
    shapes: [
      ...(isRunning && inner.length > 0
        ? [{ is: 'row', shapes: inner, isOptional: isDimmed || targets.length === 0 } as const]
        : []),
      { is: 'workloads', items: [{ ...workload, note: workload.row ? undefined : word, tone }] },
      ...belongingsOf(own, scene).map((line) => ({ ...line, isOptional: isDimmed })),
    ],
  };
  return {
    shapes: [{ ...stack('column', [stack('row', published.shapes), card]), id: `all of ${id}` }],
    links: [...published.links, { from: image, to: card.id!, tone: 'quiet', isArrow: true }],
  };
}

/** What a container has that its image doesn't. */
function belongingsOf({ files: { newest, count }, variables }: ContainerDetails, { w }: HostScene): Shape[] {
  const names = newest.map(code).join(', ') + (count > newest.length ? ` +${count - newest.length}` : '');
  const lines: (Shape | false)[] = [
    count > 0 && { is: 'text', icon: 'file', text: names, label: fill(w.ownFiles, { n: count, names }) },
    variables.length > 0 && {
      is: 'text',
      icon: 'tools',
      text: listOf(
        variables.map((name) => code(`${name}=…`)),
        2,
      ),
    },
  ];
  return lines.filter((line) => line !== false);
}
