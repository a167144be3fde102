import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { LabStore } from '../../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../../client/storage/memory.ts';
import { browserName } from '../../../lab/traffic/browser-name.ts';
import type { RequestView } from '../../../lab/index.ts';
import type { Finding, Rehearsal } from '../model/index.ts';
import type { Reports } from '../model/worker.ts';
import { splitHeadline } from './state/findings.ts';
import { deployedLab, isAboutPorts, replayOf, type Replay } from './state/replay.ts';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import { fill, type Messages } from '../../../ui/words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { LabContext } from '../../../ui/lab/context.tsx';
import { requestSubject } from '../../../ui/lab/diagrams/diagram.ts';
import { keepFocus } from '../../../ui/lab/accessibility/keep-focus.ts';
import { LiveRegion } from '../../../ui/lab/accessibility/LiveRegion.tsx';
import { startShortcuts } from '../../../ui/lab/accessibility/shortcuts.ts';
import { createSitePage } from '../../../ui/lab/start/site-page.ts';
import { TimeBar } from '../../../ui/lab/time/TimeBar.tsx';
import { ShareLab } from '../../../ui/sharing/ShareLab.tsx';
import { useRehearsal } from './context.ts';
import { LabPanes } from '../../../ui/lab/LabPanes.tsx';
import * as badgeCss from '../../../ui/controls/badge.module.css';
import * as css from './finding-lab.module.css';
import * as workCss from '../../../ui/lab/work.module.css';

interface Props extends Reports {
  /** Without one, it's the lab of the deployment. */
  finding: Finding | undefined;
  t: Messages;
  onClose: () => void;
}

/** Opens a lab that lasts only until the returned function is called. Unlike a page's own lab, it never joins a class. */
function open(page: LabPage, element: Element): () => void {
  const end = new AbortController();
  void page.open({ isFirstVisit: true });
  document.addEventListener('visibilitychange', () => page.lab.time.setHidden(document.hidden), end);
  startShortcuts(page, end);
  keepFocus(element);
  return () => {
    end.abort();
    page.lab.close();
  };
}

/** A finding, above the lab of its trial. The lab is only kept in memory. */
export default function FindingLab({ rehearsal, hidden, finding, t, onClose }: Props): JSX.Element {
  const { locale, w } = useRehearsal();
  const replayIn = (report: Rehearsal): Replay => (finding ? replayOf(report, finding)! : deployedLab(report));
  const [replay] = useState(() => replayIn(rehearsal));
  const [publicCopy] = useState(() => {
    const { lab: copy, pauseAt: until } = replayIn(hidden);
    const script = { header: copy.header, lines: copy.lines.filter(({ at }) => at <= until) };
    return { script, until, about: w.watch.shared, hasNoValues: true };
  });
  const [page] = useState(() => {
    const [start, startAt] = [replay.lab, finding && replay.pauseAt];
    const store = new LabStore(new MemoryBackend());
    return createSitePage({ locale, name: 'rehearsal', header: start.header, start, startAt, store });
  });
  const heading = useRef<HTMLHeadingElement>(null);
  const lab = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    heading.current!.focus();
    return open(page, lab.current!);
  }, [page]);
  useEffect(() => {
    if (finding && isAboutPorts(finding)) page.diagrams.choose('networks');
  }, [page, finding]);
  const { headline, rest } = finding
    ? splitHeadline(finding.what[locale])
    : { headline: fill(w.lab.title, { name: rehearsal.name }), rest: w.lab.about };
  return (
    <LabContext.Provider value={page}>
      <div class={css.watchedFinding} data-severity={finding?.severity}>
        <button type="button" class="btn" onClick={onClose}>
          <Icon name="back" />
          {w.watch.back}
        </button>
        <div class="grow">
          <h2 tabIndex={-1} ref={heading}>
            {headline}
          </h2>
          <p>
            {rest} {finding && <span class="hide-s">{w.watch.hint}</span>}
          </p>
        </div>
        {finding && <FailedRequests page={page} replay={replay} />}
      </div>
      <section class={workCss.lab} aria-label={t.lab} ref={lab}>
        <LabPanes t={t} height={{ property: '--watch-h', min: 120, initial: 300 }}>
          <TimeBar t={t}>
            <ShareLab t={t} publicCopy={publicCopy} />
          </TimeBar>
        </LabPanes>
        <LiveRegion />
      </section>
    </LabContext.Provider>
  );
}

const hasFailed = ({ outcome, status = 0 }: RequestView): boolean => outcome !== 'answered' || status >= 500;

/** Counts the trial's requests as the lab plays, and draws the last failed one on the map whenever the lab arrives somewhere. */
function FailedRequests({ page, replay }: { page: LabPage; replay: Replay }): JSX.Element | null {
  const { w } = useRehearsal();
  const [count, setCount] = useState({ asked: 0, lost: 0 });
  useLayoutEffect(
    () =>
      page.lab.eachRun((run) => {
        let [lastId, asked, lost] = [-1, 0, 0];
        let lastFailed: RequestView | undefined;
        setCount({ asked, lost });
        run.on('view', ({ requests }) => {
          const added = requests.filter(
            ({ id, from, at }) => id > lastId && from === browserName && at >= replay.since,
          );
          if (added.length === 0) return;
          lastId = added.at(-1)!.id;
          asked += added.length;
          lost += added.filter(hasFailed).length;
          lastFailed = added.findLast(hasFailed) ?? lastFailed;
          setCount({ asked, lost });
        });
        run.on('ready', () => {
          if (lastFailed?.id === lastId) page.diagrams.subject.value = requestSubject(lastId);
        });
      }),
    [page, replay],
  );
  if (count.asked === 0) return null;
  return (
    <span class={count.lost > 0 ? `${badgeCss.badge} ${badgeCss.bad}` : badgeCss.badge}>
      {fill(w.watch.requests, count)}
    </span>
  );
}
