import type { CommandResult, ReaderAnswer, ReaderProgress, SolvedStep } from '../../ui/embedded/messages.ts';
import type { SwarmLabElement } from './element.ts';

/*
 * `import … from 'swarmbox/embed'`: functions for a page that contains labs. docs/reference/embedding-api.md describes them. Nothing
 * here runs before a call, so that servers can import it too.
 */

export type { CommandResult, ReaderAnswer, ReaderProgress, SolvedStep };
export type { SwarmLabAttributes, SwarmLabElement, SwarmLabEvents, SwarmLabProps } from './element.ts';

/** Where a command runs or a file is; the first host when absent. */
export interface OnHost {
  readonly host?: string;
}

/**
 * Loads the element's script from a site with Swarmbox, once.
 *
 * @param site its address, such as `https://swarmbox.example/`
 */
export async function loadElement(site: string | URL): Promise<void> {
  const { href } = new URL('embed/v1/embed.js', String(site).replace(/\/*$/, '/'));
  if (!customElements.get('swarm-lab') && !document.querySelector(`script[src="${href}"]`))
    await new Promise<void>((resolve, reject) => {
      const script = document.createElement('script');
      script.src = href;
      script.onload = () => resolve();
      script.onerror = () => {
        script.remove();
        reject(new Error(`${href} could not be loaded`));
      };
      document.head.append(script);
    });
  await customElements.whenDefined('swarm-lab');
}

async function ask(lab: SwarmLabElement, request: Parameters<SwarmLabElement['request']>[0]): Promise<unknown> {
  await customElements.whenDefined('swarm-lab');
  return lab.request(request);
}

/** Runs a command beside the terminal. It starts the lab where the reader has not. */
export const runCommand = (lab: SwarmLabElement, line: string, { host }: OnHost = {}): Promise<CommandResult> =>
  ask(lab, { type: 'exec', line, ...(host !== undefined && { host }) }) as Promise<CommandResult>;

/** Waits until the reader has solved a step, by default the one that is shown. */
export const waitForGoal = (lab: SwarmLabElement, step?: string): Promise<SolvedStep> =>
  ask(lab, { type: 'goal', ...(step !== undefined && { step }) }) as Promise<SolvedStep>;

/** The text of a file; undefined where there is none. */
export const readFile = (lab: SwarmLabElement, path: string, { host }: OnHost = {}): Promise<string | undefined> =>
  ask(lab, { type: 'read', path, ...(host !== undefined && { host }) }) as Promise<string | undefined>;

export const writeFile = (lab: SwarmLabElement, path: string, content: string, { host }: OnHost = {}): Promise<void> =>
  ask(lab, { type: 'write', path, content, ...(host !== undefined && { host }) }) as Promise<void>;
