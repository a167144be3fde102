import { build } from './blocks.ts';
import type { Functions } from './functions.ts';
import { Run, type RunOptions } from './run.ts';

/* Go's templates (https://pkg.go.dev/text/template), which the client's `--format` and a swarm's specs are written in. */

/** Returns a template's output for some data. Throws TemplateError. */
export type Execute = (data: unknown, options: RunOptions) => string;

/**
 * @param name the template's name in messages
 * @param functions those that it may call besides Go's own
 * @throws TemplateError
 */
export function parseTemplate(source: string, name: string, functions: Functions): Execute {
  const defined = build(source, name, functions);
  return (data, options) => {
    const run = new Run(source, name, defined, options);
    run.invoke(name, run.stepsOf(name), data);
    return run.out;
  };
}
