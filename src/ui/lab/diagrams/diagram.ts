import type { History } from '../../../client/history/types.ts';
import type { Micros } from '../../../client/phase.ts';
import type { DiagramName, Focus, RequestView, View } from '../../../lab/index.ts';
import type { Locale, Messages } from '../../words/index.ts';
import type { HostRow } from '../map/model/hosts.ts';
import type { Picture } from '../map/model/picture.ts';
import type { LastCommand } from '../why/last-commands.ts';
import { ownRequest } from '../why/problems.ts';

/** All that a diagram is drawn from. */
export interface Scene<Details = object> {
  /** Without the causes that the learner has to find. Its clock moves on at least once a second. */
  readonly view: View;
  readonly hosts: readonly HostRow[];
  /**
   * From the diagram's reader in `src/lab/details`. They're absent until they arrive, and while they would give an
   * answer away. Without them, a diagram must show nothing that explains a problem or foretells a result.
   */
  readonly details: Details | undefined;
  /** What has happened until now. It's only shown together with the details. */
  readonly history: History;
  /** The time that a recording is about. History then keeps to that axis, instead of dividing time into episodes. */
  readonly span?: { readonly origin: Micros; readonly until: Micros } | undefined;
  /** What the learner or an explanation has picked: a service's or network's name, or `request ID`. It may be gone. */
  readonly subject: string | undefined;
  /** What the author wants it to be about, unless there's a subject. These may not exist yet. */
  readonly focus: Focus;
  /** The request that `subject` names, or else the learner's own latest one. */
  readonly request: RequestView | undefined;
  /** The learner's latest command. The view doesn't list its lookups and pings. */
  readonly command: LastCommand | undefined;
  /** When the learner came to the lesson's step. What happened before is no longer news. */
  readonly since?: Micros | undefined;
  /** The step of the picture's event to draw, counted from 1. Undefined: the event is over. */
  readonly step: number | undefined;
  readonly colourOf: (serviceId: string) => number;
  readonly locale: Locale;
  readonly t: Messages;
}

/** The ID of the scene's command if the learner ran it in another step. */
export const noCommand = -1;

/** A pure function. Each folder beside this file has one in its `draw.ts`. */
export type Diagram<Details = object> = (scene: Scene<Details>) => Picture;

/** How a page gets a diagram's code. The site and frames do that in different ways. */
export type LoadDiagram = (name: DiagramName) => Promise<Diagram>;

/** One of the view's requests as a subject. No name has a space. */
export const requestSubject = (id: number): string => `request ${id}`;

export const requestOf = (view: View, subject: Scene['subject'], command: Scene['command']): Scene['request'] =>
  view.requests.find(({ id }) => requestSubject(id) === subject) ?? ownRequest(view, command);
