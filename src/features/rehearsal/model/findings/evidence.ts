import type { Deployment } from '../deploy.ts';
import { readFiles } from '../lines.ts';
import { unnamedVolumesIn } from '../observations.ts';
import type { RehearsalSetup } from '../setup.ts';
import { contentOfSpecs } from '../spec-content.ts';
import { contentOf } from '../stack-content.ts';
import { fillVariables } from '../variables.ts';
import type { Context } from './context.ts';

/** What the rules get to see of the new version, and of the running one. */
export function contextOf(setup: RehearsalSetup, { facts, content, deployed, running, observed }: Deployment): Context {
  const { input, lines, showValues, variables } = setup;
  const context: Context = {
    ...{ facts, observed, content, lines, showValues, variables },
    files: input.stack.files,
    supplied: [...(running?.supplied ?? []), ...deployed.supplied],
    standIns: setup.ownImages,
    engine: setup.engine,
    swarm: !setup.isInvented ? 'imported' : setup.size.hosts > setup.assumptions.hosts ? 'enlarged' : 'sized',
    // If the user's swarm has services under this name, it's the right one.
    stated: { ...input.assumptions, name: input.isNameStated || (!running && observed.before.size > 0) },
  };
  const { before, problemsBefore: problems = [], silentBefore: silentPorts = [] } = observed;
  if (!running && before.size === 0) return context;
  // An imported swarm has no files, so whatever only a file can show counts as unchanged.
  const stack = input.before ?? input.stack;
  const earlierLines = readFiles(stack.files, variables.values);
  const earlier: Context = {
    ...context,
    facts: { ...facts, changes: [], notUp: problems, silentPorts, unnamedVolumes: unnamedVolumesIn(before) },
    observed: {
      ...observed,
      before: new Map(),
      deployed: before,
      problems,
      stderr: (running ?? deployed).output.stderr,
    },
    content: running ? contentOf(running.printed, earlierLines) : contentOfSpecs(before),
    lines: earlierLines,
    files: input.before?.files ?? [],
    variables: running
      ? { ...fillVariables({ ...input, stack }), values: variables.values }
      : { ...variables, unset: [] },
  };
  return { ...context, running: earlier };
}
