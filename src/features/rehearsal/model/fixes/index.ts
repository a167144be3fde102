import { say, text, type Text } from '../../../../i18n/text.ts';
import { deploy } from '../deploy.ts';
import { joined } from '../findings/context.ts';
import { contextOf } from '../findings/evidence.ts';
import { findingsOf, keyOf, type Assessed } from '../findings/index.ts';
import { kinds } from '../findings/kinds.ts';
import { failuresOf } from '../report/requests.ts';
import { RehearsalSetup } from '../setup.ts';
import { runTrials } from '../trials/run.ts';
import type { Facts, Finding, Fix, Release } from '../types.ts';
import { Editor } from './editor.ts';

/* Rehearses the fixes that findings propose, and keeps those that work. */

/** The most labs that are spent on finding out which fixes work. */
const mostAttempts = 6;

const allFixes = { ko: '리허설을 거친 수정 {n}개를 모두 적용해요.', en: 'Apply all {n} rehearsed fixes.' };

const results = {
  alone: text('이 수정을 적용한 리허설', 'In a rehearsal with this fix'),
  together: text('수정을 모두 적용한 리허설', 'In a rehearsal with all fixes'),
  lost: {
    ko: '{trial}에서도 {services} 서비스로 가는 요청 {asked}개 중 {lost}개가 실패했어요.',
    en: '{trial}, {lost} of {asked} requests to {services} still failed.',
  },
  none: { ko: '{trial}에서는 요청 {asked}개가 모두 성공했어요.', en: '{trial}, none of {asked} requests failed.' },
};

/** What was seen when fixes were rehearsed. */
export interface TriedFixes {
  /** For each finding, whether its fix works: the finding is gone, and no new error appears. Undefined if it wasn't tried. */
  readonly works: readonly (boolean | undefined)[];
  /** The release with all fixes that work. */
  readonly release?: Release | undefined;
}

/** Includes failures that are only warnings because of a guess. An unpinned volume is still better than none. */
const isFailure = ({ severity, kind }: Finding): boolean =>
  (severity === 'error' && kind !== 'left-data') ||
  (severity === 'warning' && /refusal|failure/.test(kinds.get(kind)?.topic ?? ''));

const editorOf = ({ input, lines, showValues }: RehearsalSetup) => new Editor(input.stack.files, lines, showValues);

/** @param result a sentence to add to the summary */
function fixFor(editor: Editor, findings: readonly Assessed[], result?: Text): Fix | undefined {
  const proposals = findings.flatMap(({ proposal }) => proposal ?? []);
  const [first] = proposals;
  if (proposals.length > 1) return editor.combined(joined(say(allFixes, { n: proposals.length }), result), proposals);
  return first && editor.fixFor({ ...first, summary: joined(first.summary, result) });
}

/** Rehearses edited files with only the trials in which the fixed findings were seen. */
async function rehearseWith(
  { input }: RehearsalSetup,
  fix: Fix,
  fixed: readonly Finding[],
  { deployedAt, release }: Facts,
) {
  const { onChanges: _, onProgress: __, stack, ...quiet } = input;
  const files = stack.files.map((file) => fix.files.find(({ name }) => name === file.name) ?? file);
  const setup = new RehearsalSetup({ ...quiet, stack: { ...stack, files } });
  // In the lab of the release, only moments after the deployment belong to the next release.
  const only = fixed.flatMap(({ moment }) =>
    moment && (moment.trial !== 'release' || moment.at > deployedAt) ? moment.trial : [],
  );
  const tried = await runTrials(setup, await deploy(setup), { only, updated: release?.updated });
  return { after: findingsOf(contextOf(setup, tried)), release: tried.facts.release };
}

export async function tryFixes(
  setup: RehearsalSetup,
  findings: readonly Assessed[],
  facts: Facts,
): Promise<TriedFixes> {
  if (setup.input.skipFixes || facts.missingFiles) return { works: [] };
  const editor = editorOf(setup);
  const known = new Set(findings.filter(isFailure).map(keyOf));
  const failed = new Set<Assessed>();
  let rest = findings.filter((each) => each.severity !== 'risk' && !each.accepted && fixFor(editor, [each]));
  for (let attempt = 0; rest.length > 0 && attempt < mostAttempts; attempt++) {
    const fix = fixFor(editor, rest);
    const { after = [], release } = fix ? await rehearseWith(setup, fix, rest, facts) : {};
    const errors = after.filter((each) => isFailure(each) && !known.has(keyOf(each)));
    const culprits = rest.filter(
      (each) => after.map(keyOf).includes(keyOf(each)) || errors.some(({ service }) => service === each.service),
    );
    if (fix && culprits.length + errors.length === 0)
      return { works: findings.map((each) => (failed.has(each) ? false : rest.includes(each) || undefined)), release };
    for (const each of culprits) failed.add(each);
    // If it's unclear which fix is at fault, the least important one goes.
    rest = culprits.length > 0 ? rest.filter((each) => !failed.has(each)) : rest.slice(0, -1);
  }
  return { works: findings.map((each) => (failed.has(each) ? false : undefined)) };
}

/** What became of the requests in the fixes' own trial. Ending one cause of lost requests may leave another. */
function resultOf({ works, release }: TriedFixes): Text | undefined {
  const requests = failuresOf(release?.services ?? []);
  const trial = works.filter(Boolean).length > 1 ? results.together : results.alone;
  return requests.asked > 0 ? say(requests.lost > 0 ? results.lost : results.none, { ...requests, trial }) : undefined;
}

/** Gives findings the fixes that work, and drops the suggestions that were seen to fail. */
export function withFixes(setup: RehearsalSetup, assessed: readonly Assessed[], tried: TriedFixes) {
  const [editor, { works }] = [editorOf(setup), tried];
  const measuredFix = (some: readonly Assessed[]): Fix | undefined => {
    const isAboutRequests = some.some(({ kind }) => kinds.get(kind)?.topic === 'interruption');
    return fixFor(editor, some, isAboutRequests ? resultOf(tried) : undefined);
  };
  const findings = assessed.map((each, i): Finding => {
    const { proposal: _, subject: __, suggestion, ...finding } = each;
    const fix = works[i] && measuredFix([each]);
    return {
      ...finding,
      ...(suggestion && works[i] !== false && { suggestion }),
      ...(fix && { fix }),
    };
  });
  const working = assessed.filter((_, i) => works[i]);
  return { findings, fix: measuredFix(working) };
}
