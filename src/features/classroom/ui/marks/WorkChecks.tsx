import type { JSX } from 'preact';
import type { LatestChecks } from '../../../../client/grading/latest-checks.ts';
import { hasDrills } from '../../../../lessons/model/drills.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { checkRows } from '../../../../ui/lesson/goal/check-rows.ts';
import { obstacleIn, requirementsOf, untested, type Requirement } from '../../../../ui/project/requirements.ts';
import { conditions } from '../../../../ui/words/conditions.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import { projectWords } from '../../../../ui/words/sections/project.ts';
import { markWords } from '../../words/index.ts';
import * as goalCss from '../../../../ui/lesson/goal/goal.module.css';
import * as css from './marks.module.css';

const icons = { met: 'check', open: 'circle', failed: 'cross' } as const;

/** The rows that the learner had on their page, except for questions. */
function rowsOf(
  { step, verdicts }: LatestChecks,
  locale: Locale,
): Pick<Requirement, 'words' | 'state' | 'reason' | 'output'>[] {
  const words = conditions(step.checks, locale);
  if (hasDrills(step)) {
    const rows = requirementsOf(step, words, verdicts, locale).filter((_, i) => !step.checks[i]!.question);
    const obstacle = obstacleIn(rows);
    return obstacle
      ? [
          { ...obstacle, words: projectWords[locale].notStarted },
          ...rows.map((row) => (row === obstacle ? untested(row) : row)),
        ]
      : rows;
  }
  return checkRows(step, words, verdicts, locale)
    .filter(({ isQuestion }) => !isQuestion)
    .map((row) => ({ words: row.words, state: row.isMet ? 'met' : 'failed', reason: row.now }));
}

/** The results of a step's checks in a learner's lab, with the reason for each failure. */
export function WorkChecks({ locale, checks }: { locale: Locale; checks: LatestChecks }): JSX.Element {
  const w = markWords[locale].work;
  const { step, isTest, diverged } = checks;
  const rows = rowsOf(checks, locale);
  const states = { met: commonWords[locale].checkMet, open: w.notTested, failed: projectWords[locale].failed };
  return (
    <>
      {hasDrills(step) && !isTest && <p>{w.untested}</p>}
      {step.checks.length === 0 && <p>{w.noChecks}</p>}
      {rows.length > 0 && (
        <ul class={goalCss.checks}>
          {rows.map(({ words, state, reason, output }, i) => (
            <li key={i} class={state === 'met' ? goalCss.ok : goalCss.no} data-state={state}>
              <Icon name={icons[state]} size={14} />
              <span>
                <span class="vh">{states[state]} </span>
                {richText(words)}
                {reason && <small>{richText(reason)}</small>}
                {output && <samp>{output}</samp>}
              </span>
            </li>
          ))}
        </ul>
      )}
      {step.checks.some(({ question }) => question) && <p class="mute">{w.noAnswers}</p>}
      {diverged && <p class={css.caution}>{w.diverged}</p>}
    </>
  );
}
