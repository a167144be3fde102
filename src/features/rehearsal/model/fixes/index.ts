import { say } from '../../../../lessons/model/text.ts';
import type { Assessed } from '../findings/index.ts';
import { kinds } from '../findings/kinds.ts';
import type { RehearsalSetup } from '../setup.ts';
import type { Finding, Fix, RehearsalInput } from '../types.ts';
import type { Proposal } from './edit.ts';
import { Editor } from './editor.ts';
import { retry } from './retry.ts';

/* Rehearses the fixes that findings propose, and keeps those that work. */

interface Candidate {
  readonly finding: Assessed;
  readonly proposal: Proposal;
  readonly fix: Fix;
}

/** The most labs that are spent on finding out which fixes work. */
const mostAttempts = 6;

/** A service may have several ignored keys, and a fix removes only one of them. */
const keyOf = ({ kind, service = '', what }: Finding): string =>
  `${kind} ${service} ${kind === 'ignored-key' ? what.en : ''}`;

/** Errors, and failures that would be errors if they didn't depend on the rehearsal's guesses. */
function isFailure({ severity, kind }: Finding): boolean {
  const { isFailure: fails = false, isRefusal = false } = kinds.get(kind) ?? {};
  return severity === 'error' || fails || isRefusal;
}

const allFixes = { ko: '리허설을 거친 수정 {n}개를 모두 적용해요.', en: 'Apply all {n} rehearsed fixes.' };

class FixRehearsal {
  readonly #input: RehearsalInput;
  readonly #editor: Editor;
  readonly #deployedAt: number;
  readonly #knownErrors: ReadonlySet<string>;
  #attempts = 0;

  constructor({ input, lines, showValues }: RehearsalSetup, findings: readonly Finding[], deployedAt: number) {
    this.#input = input;
    this.#editor = new Editor(input.stack.files, lines, showValues);
    this.#deployedAt = deployedAt;
    this.#knownErrors = new Set(findings.filter(isFailure).map(keyOf));
  }

  /** Risks and accepted findings aren't worth a lab. */
  candidateFor(finding: Assessed): Candidate | undefined {
    const { proposal, severity, accepted } = finding;
    const fix = proposal && severity !== 'risk' && accepted === undefined ? this.#editor.fixFor(proposal) : undefined;
    return proposal && fix && { finding, proposal, fix };
  }

  together(candidates: readonly Candidate[]): Fix | undefined {
    if (candidates.length < 2) return candidates[0]?.fix;
    const proposals = candidates.map(({ proposal }) => proposal);
    return this.#editor.combined(say(allFixes, { n: candidates.length }), proposals);
  }

  /** The candidates that work together, and those that were seen to fail. */
  async sort(candidates: readonly Candidate[]): Promise<{ working: readonly Candidate[]; failed: Candidate[] }> {
    const failed: Candidate[] = [];
    let rest = candidates;
    while (rest.length > 0 && this.#attempts < mostAttempts) {
      const culprits = await this.#culprits(rest);
      if (culprits === undefined) return { working: await this.#oneByOne(rest), failed };
      if (culprits.length === 0) return { working: rest, failed };
      failed.push(...culprits);
      rest = rest.filter((each) => !culprits.includes(each));
    }
    return { working: [], failed };
  }

  /** Adds one candidate after the other, and keeps it if the result still works. */
  async #oneByOne(candidates: readonly Candidate[]): Promise<Candidate[]> {
    const working: Candidate[] = [];
    for (const candidate of candidates)
      if (this.#attempts < mostAttempts && (await this.#culprits([...working, candidate]))?.length === 0)
        working.push(candidate);
    return working;
  }

  /** Tries candidates in one lab. Returns those that fail, or undefined if it can't tell which ones do. */
  async #culprits(candidates: readonly Candidate[]): Promise<readonly Candidate[] | undefined> {
    const fix = this.together(candidates);
    if (!fix) return undefined;
    this.#attempts++;
    const { stack } = this.#input;
    const files = stack.files.map((file) => fix.files.find(({ name }) => name === file.name) ?? file);
    const moments = candidates.flatMap(({ finding: { service = '', moment } }) =>
      moment ? [{ service, ...moment }] : [],
    );
    const findings = await retry(
      { ...this.#input, stack: { ...stack, files } },
      {
        updated: moments.flatMap(({ service, trial, at }) =>
          trial === 'release' && at > this.#deployedAt ? [service] : [],
        ),
        trials: [...new Set(moments.map(({ trial }) => trial))].filter((trial) => trial !== 'release'),
      },
    );
    const errors = findings.filter((each) => isFailure(each) && !this.#knownErrors.has(keyOf(each)));
    const remaining = new Set(findings.map(keyOf));
    const culprits = candidates.filter(
      ({ finding }) =>
        remaining.has(keyOf(finding)) || errors.some(({ service }) => service && service === finding.service),
    );
    if (culprits.length > 0 || errors.length === 0) return culprits;
    return candidates.length === 1 ? candidates : undefined;
  }
}

/**
 * Gives findings the fixes that work: the finding is gone, and no new error appears.
 *
 * @param deployedAt the end of the deployment. Later moments belong to the next release
 */
export async function withFixes(
  setup: RehearsalSetup,
  assessed: readonly Assessed[],
  deployedAt: number,
): Promise<{ readonly findings: readonly Finding[]; readonly fix?: Fix }> {
  const rehearsal = new FixRehearsal(setup, assessed, deployedAt);
  const candidates = setup.input.skipFixes ? [] : assessed.flatMap((each) => rehearsal.candidateFor(each) ?? []);
  const { working, failed } = await rehearsal.sort(candidates);
  const findings = assessed.map((each): Finding => {
    const { proposal: _, suggestion, ...finding } = each;
    const fix = working.find((candidate) => candidate.finding === each)?.fix;
    const isRefuted = failed.some((candidate) => candidate.finding === each);
    return {
      ...finding,
      ...(suggestion && !isRefuted ? { suggestion, cure: suggestion } : {}),
      ...(fix ? { fix } : {}),
    };
  });
  const fix = rehearsal.together(working);
  return { findings, ...(fix ? { fix } : {}) };
}
