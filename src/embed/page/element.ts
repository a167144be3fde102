import type { DiagramName } from '../../lab/details/names.ts';
import type { LabRequest, ReaderProgress, SolvedStep, Theme } from '../../ui/embedded/messages.ts';

/* The types of `<swarm-lab>` for the page around it. */

/** The attributes of the element, which are its properties too: docs/reference/embedding-api.md describes them. */
export interface SwarmLabAttributes {
  lesson?: string | undefined;
  /** The ID of one of that lesson's experiments, to show in place of the lesson. */
  experiment?: string | undefined;
  /** The ID of an on-call incident, such as `1-medium-4127`. It takes the place of a lesson. */
  incident?: string | undefined;
  step?: string | undefined;
  /** Shows the lesson's whole text, not only the title and the goal of each step. */
  text?: 'full' | undefined;
  src?: string | undefined;
  /** An exercise: JSON text, or an object. */
  exercise?: string | object | undefined;
  /** Adds Run buttons to the page's code blocks, or to those that match a selector. */
  blocks?: boolean | string | undefined;
  /** With `blocks`: `yes`, `no`, or the hosts that are in the swarm from the start. */
  swarm?: string | undefined;
  hosts?: number | string | object | undefined;
  /** Texts by their paths on the first host. */
  files?: string | Readonly<Record<string, string>> | undefined;
  /** The published port to send visitors to. */
  visitors?: number | string | undefined;
  /** Commands, one a line. */
  run?: string | readonly string[] | undefined;
  view?: 'split' | 'terminal' | 'map' | undefined;
  /** The diagram to show, whatever the step asks for. */
  diagram?: DiagramName | undefined;
  /** The names of what the diagram is about, whatever the step asks for. */
  focus?: string | readonly string[] | undefined;
  height?: number | string | undefined;
  lang?: string | undefined;
  theme?: Exclude<Theme, 'auto'> | undefined;
  /** Gives every reader the same fault of each step, counted from 1. */
  fault?: number | string | undefined;
  controls?: '0' | '1' | undefined;
  start?: 'visible' | undefined;
  /** Keeps the reader's cluster and progress in the page's `localStorage`. */
  remember?: boolean | '' | undefined;
}

/** The events of the element, with their details. */
export interface SwarmLabEvents {
  ready: CustomEvent<Record<string, never>>;
  size: CustomEvent<{ height: number }>;
  expand: CustomEvent<{ expanded: boolean }>;
  step: CustomEvent<{ step: string; index: number; steps: number }>;
  check: CustomEvent<{ step: string; met: readonly boolean[] }>;
  complete: CustomEvent<SolvedStep & ReaderProgress & { readonly shown: boolean }>;
  progress: CustomEvent<ReaderProgress>;
  error: CustomEvent<{ message: string }>;
}

export interface SwarmLabElement extends HTMLElement {
  lesson: string;
  experiment: string;
  incident: string;
  step: string;
  text: string;
  src: string;
  view: string;
  diagram: string;
  theme: string;
  /** Starts the lab, and types a command into its terminal where one is given. A text or list that is assigned becomes the attribute. */
  get run(): (line?: string) => Promise<void>;
  set run(lines: string | readonly string[] | ((line?: string) => Promise<void>) | undefined);
  reset: () => Promise<void>;
  goto: (step: string) => Promise<void>;
  script: (script: string) => Promise<void>;
  request: (request: LabRequest) => Promise<unknown>;
  addEventListener<K extends keyof SwarmLabEvents>(
    type: K,
    listener: (event: SwarmLabEvents[K]) => void,
    options?: AddEventListenerOptions | boolean,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: AddEventListenerOptions | boolean,
  ): void;
}

/** What the element takes in JSX and in templates, without the types of any framework. */
export interface SwarmLabProps extends SwarmLabAttributes {
  id?: string | undefined;
  class?: string | undefined;
  className?: string | undefined;
  style?: unknown;
  key?: string | number | null | undefined;
  ref?: { current: SwarmLabElement | null } | ((element: SwarmLabElement | null) => void) | null | undefined;
  children?: unknown;
  onready?: ((event: SwarmLabEvents['ready']) => void) | undefined;
  onstep?: ((event: SwarmLabEvents['step']) => void) | undefined;
  oncheck?: ((event: SwarmLabEvents['check']) => void) | undefined;
  oncomplete?: ((event: SwarmLabEvents['complete']) => void) | undefined;
  onprogress?: ((event: SwarmLabEvents['progress']) => void) | undefined;
}
