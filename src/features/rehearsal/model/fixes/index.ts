import { say } from '../../../../i18n/text.ts';
import { deploy } from '../deploy.ts';
import { contextOf } from '../findings/evidence.ts';
import { findingsOf, keyOf, type Assessed } from '../findings/index.ts';
import { kinds } from '../findings/kinds.ts';
import { RehearsalSetup } from '../setup.ts';
import { runTrials } from '../trials/run.ts';
import type { Finding, Fix } from '../types.ts';
import { Editor } from './editor.ts';

/* Rehearses the fixes that findings propose, and keeps those that work. */

/** The most labs that are spent on finding out which fixes work. */
const mostAttempts = 6;

const allFixes = { ko: '리허설을 거친 수정 {n}개를 모두 적용해요.', en: 'Apply all {n} rehearsed fixes.' };

/** Includes failures that are only warnings because of a guess. An unpinned volume is still better than none. */
const isFailure = ({ severity, kind }: Finding): boolean =>
  (severity === 'error' && kind !== 'left-data') ||
  (severity === 'warning' && /refusal|failure/.test(kinds.get(kind)?.topic ?? ''));

const editorOf = ({ input, lines, showValues }: RehearsalSetup) => new Editor(input.stack.files, lines, showValues);

function fixFor(editor: Editor, findings: readonly Assessed[]): Fix | undefined {
  const proposals = findings.flatMap(({ proposal }) => proposal ?? []);
  if (proposals.length > 1) return editor.combined(say(allFixes, { n: proposals.length }), proposals);
  return proposals[0] && editor.fixFor(proposals[0]);
}

/** Rehearses edited files with only the trials in which the fixed findings were seen. */
async function findingsAfter({ input }: RehearsalSetup, fix: Fix, fixed: readonly Finding[], deployedAt: number) {
  const { onChanges: _, onProgress: __, stack, ...quiet } = input;
  const files = stack.files.map((file) => fix.files.find(({ name }) => name === file.name) ?? file);
  const setup = new RehearsalSetup({ ...quiet, stack: { ...stack, files } });
  const trials = fixed.flatMap(({ moment }) => moment?.trial ?? []);
  const services = fixed.flatMap(({ service = [], moment }) =>
    moment?.trial === 'release' && moment.at > deployedAt ? service : [],
  );
  return findingsOf(contextOf(setup, await runTrials(setup, await deploy(setup), { only: { trials, services } })));
}

/**
 * For each finding, whether its fix works: the finding is gone, and no new error appears. Undefined if it wasn't tried.
 *
 * @param deployedAt the end of the deployment. Later moments belong to the next release
 */
export async function tryFixes(
  setup: RehearsalSetup,
  findings: readonly Assessed[],
  deployedAt: number,
): Promise<(boolean | undefined)[]> {
  if (setup.input.skipFixes) return [];
  const editor = editorOf(setup);
  const known = new Set(findings.filter(isFailure).map(keyOf));
  const failed = new Set<Assessed>();
  let rest = findings.filter((each) => each.severity !== 'risk' && !each.accepted && fixFor(editor, [each]));
  for (let attempt = 0; rest.length > 0 && attempt < mostAttempts; attempt++) {
    const fix = fixFor(editor, rest);
    const after = fix ? await findingsAfter(setup, fix, rest, deployedAt) : [];
    const errors = after.filter((each) => isFailure(each) && !known.has(keyOf(each)));
    const culprits = rest.filter(
      (each) => after.map(keyOf).includes(keyOf(each)) || errors.some(({ service }) => service === each.service),
    );
    if (fix && culprits.length + errors.length === 0)
      return findings.map((each) => (failed.has(each) ? false : rest.includes(each) || undefined));
    for (const each of culprits) failed.add(each);
    // If it's unclear which fix is at fault, the least important one goes.
    rest = culprits.length > 0 ? rest.filter((each) => !failed.has(each)) : rest.slice(0, -1);
  }
  return findings.map((each) => (failed.has(each) ? false : undefined));
}

/** Gives findings the fixes that work, and drops the suggestions that were seen to fail. */
export function withFixes(
  setup: RehearsalSetup,
  assessed: readonly Assessed[],
  works: readonly (boolean | undefined)[],
) {
  const editor = editorOf(setup);
  const findings = assessed.map((each, i): Finding => {
    const { proposal: _, subject: __, suggestion, ...finding } = each;
    const fix = works[i] && fixFor(editor, [each]);
    return {
      ...finding,
      ...(suggestion && works[i] !== false && { suggestion }),
      ...(fix && { fix }),
    };
  });
  const working = assessed.filter((_, i) => works[i]);
  return { findings, fix: fixFor(editor, working) };
}
