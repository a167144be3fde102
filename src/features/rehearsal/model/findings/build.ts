import { isImageName } from '../hiding/image-names.ts';
import type { Suggestion } from '../types.ts';
import { shellWord } from '../../../../shell/shell-word.ts';
import { contentFor, linesFor, type Context } from './context.ts';

/** The image of a service, or a placeholder if the file only says how to build it or the name may hold credentials. */
export function imageFor(context: Context, service: string): string {
  const { image } = contentFor(context, service);
  return image && (context.showValues || isImageName(image)) ? image : `REGISTRY/${service}:1`;
}

/** A path as a word of a command. Plain variables from the stack file are left for the shell to fill in. */
const pathWord = (path: string): string => (/^(?!-)([\w./~:-]|\$\w|\$\{\w+\})+$/.test(path) ? path : shellWord(path));

/** How to build a service's image for a swarm, with an `image` key if the stack file has none. */
export function buildFor(context: Context, service: string): Suggestion {
  const textOf = (...keys: readonly string[]) => context.lines.textOf(['services', service, ...keys]);
  const source = textOf('build', 'context') ?? textOf('build') ?? '.';
  // Anything but a plain path may hold credentials, as the URL of a Git repository does.
  const folder = context.showValues || /^[\p{L}\w ./~${}'-]+$/u.test(source) ? source : 'CONTEXT';
  const file = textOf('build', 'dockerfile');
  const image = imageFor(context, service);
  const from = file === undefined ? '' : `-f ${pathWord(folder.replace(/\/?$/, '/') + file)} `;
  return {
    ...(textOf('image') === undefined ? linesFor(service, { image }) : {}),
    commands: [`docker build -t ${shellWord(image)} ${from}${pathWord(folder)} && docker push ${shellWord(image)}`],
  };
}
