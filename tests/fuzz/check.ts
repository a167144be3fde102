import * as fc from 'fast-check';

/** Runs a property, and returns the details of the run whether it has passed or failed. */
export async function check(
  property: fc.Property<unknown>,
  { plugins = [], ...parameters }: fc.Parameters<unknown>,
): Promise<fc.RunDetails<unknown>> {
  let details: fc.RunDetails<unknown> | undefined;
  const keep: fc.Plugin<unknown> = () => ({ onAllRunsComplete: (run) => void (details = run) });
  await fc.assert(property, { ...parameters, plugins: [keep, ...plugins] }).catch((error: unknown) => {
    if (!details?.failed) throw error;
  });
  return details!;
}
