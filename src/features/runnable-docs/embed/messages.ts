import type { BlockSource } from '../../../blocks/page.ts';
import type { Locale } from '../../../ui/words/index.ts';
import type { BlockState } from '../model/block-marks.ts';
import type { ClusterAttributes } from '../../../blocks/cluster.ts';

/*
 * The messages between a page and the frame of its dock. They aren't a public interface: both ends are our scripts. The frame
 * begins by posting `{ swarmbox: 1, type: 'dock' }` to its parent, with the port that carries all the others.
 */

export interface PageContent {
  readonly path: string;
  readonly sources: readonly BlockSource[];
  /** The lines of the page's text that have an IP address. */
  readonly text: string;
}

/** A block is named by its position among the page's code blocks. */
export type ToDock =
  /** The first message. `saved` is the text of the last `save` in this tab. */
  | ({ type: 'open'; attributes: ClusterAttributes; saved: string | undefined } & PageContent)
  | ({ type: 'page' } & PageContent)
  | { type: 'look'; theme: 'light' | 'dark'; locale: Locale }
  /** Runs a block, or stops it if it runs. `above`: the blocks before it that the reader can see. */
  | { type: 'press'; block: number; above: readonly number[] }
  | { type: 'choose'; block: number; host: string }
  | { type: 'focus' }
  /** The page couldn't store the lab. */
  | { type: 'not kept' };

export type FromDock =
  | { type: 'blocks'; path: string; hosts: readonly string[]; states: readonly (BlockState | undefined)[] }
  | { type: 'save'; text: string }
  /** The lab needs other hosts: the page forgets it, and loads the frame again. */
  | { type: 'renew' }
  /** Asks for the focus, which some browsers don't let a frame take. The page answers with `focus`. */
  | { type: 'enter' }
  /** The focus goes back to the page. */
  | { type: 'leave' }
  | { type: 'hide' }
  /** An attribute is wrong. */
  | { type: 'error'; message: string }
  | { type: 'not loaded'; address: string };

/** The key in a site's `sessionStorage` under which its lab is kept. Pages with other attributes have another lab. */
export const storageKey = ({ hosts, swarm, engine }: ClusterAttributes): string =>
  `swarmbox:blocks:${hosts}:${swarm}${engine === '29' ? ':29' : ''}`;
