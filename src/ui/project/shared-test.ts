import type { Step } from '../../lessons/model/schema.ts';
import type { SharedTest } from '../../sharing/index.ts';
import type { LabPage } from '../lab/lab-page.ts';
import type { LinkTo } from './RequirementRow.tsx';
import type { Requirement } from './requirements.ts';

/** Some results of a step's test, as a report card or a link has them. */
export function sharedTest(page: LabPage, step: Step, rows: readonly Requirement[], linkTo?: LinkTo): SharedTest {
  const { id, title } = page.lesson!.lesson;
  const request = document.querySelector(`[data-step="${CSS.escape(step.id)}"] blockquote`)?.textContent.trim();
  const checks = rows.map(({ words, state, reason, promisedIn, run }) => {
    const from = promisedIn === undefined || promisedIn === id ? undefined : linkTo?.(promisedIn)?.title;
    const { customers = 0, noticed = 0, orders = 0, lost = 0 } = run?.report ?? {};
    return {
      words,
      isMet: state === 'met',
      ...(reason && { reason }),
      ...(from && { from }),
      // While a site is down, nobody can tell which orders it still has.
      ...(run && {
        tally: { customers, noticed, ...(run.report.end?.failure ? { orders: 0, lost: 0 } : { orders, lost }) },
      }),
    };
  });
  return { project: id, title: title[page.locale], ...(request && { request }), checks };
}
