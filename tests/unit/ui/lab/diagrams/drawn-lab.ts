import { HistoryRecorder } from '../../../../../src/client/history/recorder.ts';
import { readDetails } from '../../../../../src/lab/details/index.ts';
import {
  advanceTo,
  createLab,
  headerOf,
  runCommand,
  topologyOf,
  type DiagramName,
  type Input,
  type Lab,
} from '../../../../../src/lab/index.ts';
import { requestOf, type Scene } from '../../../../../src/ui/lab/diagrams/diagram.ts';
import { loadDiagram } from '../../../../../src/ui/lab/diagrams/load.ts';
import { withoutFates } from '../../../../../src/ui/lab/hidden-causes.ts';
import { hostRows } from '../../../../../src/ui/lab/map/model/hosts.ts';
import type { Picture, Shape, HostPicture } from '../../../../../src/ui/lab/map/model/picture.ts';
import { createPalette } from '../../../../../src/ui/lab/map/model/services.ts';
import { commonWords } from '../../../../../src/ui/words/sections/common.ts';

export type SceneOptions = Partial<
  Pick<Scene, 'locale' | 'subject' | 'focus' | 'step' | 'details' | 'span' | 'since'>
> & {
  readonly withheld?: boolean;
};

/** A lab, and the pictures that a page would draw of it. */
export class DrawnLab {
  readonly lab: Lab;
  readonly history = new HistoryRecorder();
  readonly #palette = createPalette();
  #command: Scene['command'];

  constructor(lab: Lab) {
    this.lab = lab;
    lab.output.subscribe(({ type }) => type === 'patch' && this.history.noteView(lab.view()));
  }

  static of(nodes: number, managers = 1, swarm = true): DrawnLab {
    return new DrawnLab(createLab(headerOf({ ...topologyOf({ nodes, managers, swarm }), engine: 29 }, 'diagrams')));
  }

  /** @returns what the line printed */
  async run(line: string, host = 'swarm-manager'): Promise<string> {
    const at = this.lab.now;
    this.history.noteCommand(at, line);
    const { stdout, stderr, exit } = await runCommand(this.lab, host, line);
    this.#command = { id: this.lab.lineCount, at, text: line, host, exit, endedAt: this.lab.now };
    return stdout + stderr;
  }

  /** Applies some inputs, and lets time pass. */
  async wait(seconds: number, ...inputs: Input[]): Promise<void> {
    for (const input of inputs) this.lab.input(input);
    await advanceTo(this.lab, this.lab.now + seconds * 1_000_000);
  }

  async picture(
    name: DiagramName,
    { locale = 'en', subject, focus = [], step, span, since, withheld, details: given }: SceneOptions = {},
  ): Promise<Picture> {
    const [view, t] = [this.lab.view(), commonWords[locale]];
    this.#palette.learn(view);
    // Details reach the page as a copy.
    const details = withheld ? undefined : (given ?? structuredClone(readDetails(this.lab.cluster, name)));
    const draw = await loadDiagram(name);
    const asked = {
      subject,
      focus,
      request: requestOf(view, subject, this.#command),
      command: this.#command,
    };
    return draw({
      view,
      hosts: withheld ? hostRows(view, t).map(withoutFates) : hostRows(view, t),
      details,
      history: this.history,
      ...asked,
      step,
      span,
      since,
      colourOf: this.#palette.of,
      locale,
      t,
    });
  }
}

/** Some shapes, and all that are inside them. */
export const flattened = (shapes: readonly Shape[] = []): Shape[] =>
  shapes.flatMap((shape) => [
    shape,
    ...flattened(
      'shapes' in shape ? shape.shapes : shape.is === 'workloads' ? shape.items.flatMap(({ below = [] }) => below) : [],
    ),
  ]);

const contentsOf = (host: HostPicture | undefined): Shape[] => [...(host?.tiers.flat() ?? []), ...(host?.shelf ?? [])];

export const shapesIn = ({ hosts = {} }: Picture, host: string): Shape[] => flattened(contentsOf(hosts[host]));

export const allShapes = (picture: Picture): Shape[] => [
  ...flattened([...(picture.above ?? []), ...(picture.below ?? []), ...(picture.columns ?? []).flat()]),
  ...Object.keys(picture.hosts ?? {}).flatMap((host) => shapesIn(picture, host)),
];

/** The words of some shapes, both drawn and in their text alternatives, without the marks around names. */
export const wordsOf = (shapes: readonly Shape[] = []): string[] =>
  flattened(shapes)
    .flatMap((shape) => [
      'text' in shape && shape.text,
      'note' in shape && shape.note,
      'end' in shape && shape.end,
      ...(shape.is === 'gauge' ? [shape.capacity, ...shape.amounts.map(({ text }) => text), shape.request?.text] : []),
      shape.label,
      ...(shape.is === 'workloads' ? shape.items : []).flatMap(({ note, state, badges = [] }) => [
        note,
        state,
        ...badges.map(({ label }) => label),
      ]),
    ])
    .flatMap((text) => (text && text.trim() ? text.replaceAll('`', '') : []));

export const wordsIn = ({ hosts = {} }: Picture, host: string): string[] => wordsOf(contentsOf(hosts[host]));

export const workloadsIn = (picture: Picture, host: string) =>
  shapesIn(picture, host).flatMap((shape) => (shape.is === 'workloads' ? shape.items : []));

/** Every text of a picture, wherever it is. */
export function allWords(picture: Picture): string[] {
  const { sentence, earlier, event, frames = [], links = [] } = picture;
  const around = [
    sentence,
    earlier,
    ...(event?.steps ?? []),
    ...frames.map(({ text }) => text),
    ...links.map(({ label }) => label),
  ];
  return [...around.filter((text) => text !== undefined), ...wordsOf(allShapes(picture))];
}

/** The hexagons among some shapes. */
export const symbolsOf = (shapes: readonly Shape[] = []) =>
  flattened(shapes).flatMap((shape) => (shape.is === 'hex' ? shape.symbol : []));
