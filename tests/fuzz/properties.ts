import * as fc from 'fast-check';
import { checkRequests, requestsWithMistakes } from './client/requests.ts';
import { checkComposeFiles, files } from './client/compose.ts';
import { lines, checkLines } from './client/lines.ts';
import { checkRendered, rendered } from './client/rendered.ts';
import { checkTemplates, templates } from './client/templates.ts';
import { checkYaml, yamlTexts } from './client/yaml.ts';
import { checkPipelines, pipelines } from './host/pipelines.ts';
import { checkValues, values } from './host/values.ts';
import { labScript, checkReplay } from './lab/replay.ts';
import { disturbedUpdate } from './swarm/disturbed-update.ts';
import { scenario } from './swarm/operations.ts';
import { runScenario } from './swarm/run-scenario.ts';
import { checkGrowth, growth } from './swarm/placement.ts';
import { checkRollout, rollout } from './swarm/rollout.ts';

/** A property, what it requires, and how many random cases `npm test` tries. */
interface FuzzProperty {
  readonly description: string;
  readonly runs: number;
  readonly property: fc.Property<unknown>;
}

/** With this seed, the tests try the same cases in every run. `node tests/fuzz/run.ts` tries new ones. */
export const usualSeed = 20261124;

/** Counts the operations of all cases in this process. */
export const tally = { operations: 0 };

const count = <T extends { readonly operations: readonly unknown[] }>(what: T): T => {
  tally.operations += what.operations.length;
  return what;
};

export const properties: Readonly<Record<string, FuzzProperty>> = {
  swarm: {
    description: 'a swarm never breaks its invariants, and settles once its faults have ended',
    runs: 160,
    property: fc.property(scenario(40, 90), disturbedUpdate, (any, update) => {
      for (const what of [any, update]) runScenario(count(what));
    }),
  },
  rollout: {
    description: 'an update never stops more tasks at once than its parallelism allows',
    runs: 100,
    property: fc.property(rollout, (what) => checkRollout(what)),
  },
  placement: {
    description: 'tasks are spread evenly, and wait only when no node has room',
    runs: 500,
    property: fc.property(growth, (what) => checkGrowth(what)),
  },
  template: {
    description: 'a template returns text or fails with an error message of Go',
    runs: 150,
    property: fc.property(templates, (what) => checkTemplates(count(what))),
  },
  rendered: {
    description: 'a template prints what its constants, conditions and loops stand for',
    runs: 60,
    property: fc.property(rendered, (what) => checkRendered(count(what))),
  },
  compose: {
    description: 'a Compose file is accepted or refused with an error message of Docker',
    runs: 20,
    property: fc.property(files, async (what) => checkComposeFiles(count(what))),
  },
  yaml: {
    description:
      'printed YAML reads as what was printed, and any text is read or refused with an error message of Docker',
    runs: 100,
    property: fc.property(yamlTexts, (what) => checkYaml(count(what))),
  },
  lines: {
    description:
      'every docker command ends with a status and messages of Docker, and the engine still works afterwards',
    runs: 45,
    property: fc.property(lines, async (what) => checkLines(count(what))),
  },
  bodies: {
    description: 'every API request gets a status and, if refused, an error message of Docker',
    runs: 150,
    property: fc.property(requestsWithMistakes, async (what) => checkRequests(count(what))),
  },
  pipes: {
    description: 'every pipeline ends without an internal error, and leaves no process running',
    runs: 30,
    property: fc.property(pipelines, async (what) => checkPipelines(count(what))),
  },
  values: {
    description:
      'every path, mount, name, pattern and number is taken or refused, in time and without an internal error',
    runs: 12,
    property: fc.property(values, async (what) => checkValues(count(what))),
  },
  lab: {
    description: 'a script replays to the same output and views, whatever the size of the time slices',
    runs: 5,
    property: fc.property(labScript, async (what) => checkReplay(count(what))),
  },
};
