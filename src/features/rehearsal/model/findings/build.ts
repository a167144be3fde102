import { shellWord } from '../../../../shell/shell-word.ts';
import { isVariableName } from '../../../../twin/allow-list.ts';
import { isImageName } from '../hiding/image-names.ts';
import { ellipsis } from '../hiding/messages.ts';
import type { Suggestion } from '../types.ts';
import { variablesAt } from '../variables.ts';
import { contentFor, linesFor, type Context } from './context.ts';

/** The image of a service, or a placeholder if the file only says how to build it or the name may hold credentials. */
export function imageFor(context: Context, service: string): string {
  const { image } = contentFor(context, service);
  return image && (context.showValues || isImageName(image)) ? image : `REGISTRY/${service}:1`;
}

/** Anything but a plain path or name may hold credentials, as the URL of a Git repository does. */
const plainPath = /^[\p{L}\w ./~'-]+$/u;

/** How to build a service's image for a swarm, with an `image` key if the stack file has none. */
export function buildFor(context: Context, service: string): Suggestion {
  const { showValues, variables } = context;
  const { build = {}, image: named } = contentFor(context, service);
  const guesses = variablesAt(variables.assumed, service, ['build']).filter(({ source }) => source === 'guess');
  /** A placeholder stands for a value that is hidden, or that the rehearsal made up. */
  const shown = (value: string, placeholder: string, isPublic = plainPath.test(value)): string =>
    (showValues || isPublic) && !guesses.some((guess) => value.includes(guess.value)) ? value : placeholder;
  const { context: source = '.', dockerfile, target, args = {} } = build;
  const folder = shown(source, 'CONTEXT').replace(/^-/, './-');
  // A stack file's dockerfile is relative to the context. For -f, that's only so if the context is a URL.
  const prefix = dockerfile?.startsWith('/') || /:\/\/|^git@/.test(source) ? '' : folder.replace(/\/?$/, '/');
  const image = imageFor(context, service);
  const argument = ([name, value]: [string, string | null]): string =>
    shown(name, 'NAME', isVariableName(name)) + (value === null ? '' : `=${shown(value, ellipsis, value === '')}`);
  const options = [
    `-t ${shellWord(image)}`,
    ...(dockerfile ? [`-f ${shellWord(prefix + shown(dockerfile, 'DOCKERFILE'))}`] : []),
    ...(target ? [`--target ${shellWord(shown(target, 'TARGET'))}`] : []),
    ...Object.entries(args).map((each) => `--build-arg ${shellWord(argument(each))}`),
  ].join(' ');
  return {
    ...(named ? {} : linesFor(service, { image })),
    commands: [`docker build ${options} ${shellWord(folder)} && docker push ${shellWord(image)}`],
  };
}
