import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, lookUp, type Messages } from '../../words/index.ts';
import type { RequestView, View } from '../../../lab/index.ts';
import { hasDrills } from '../../../lessons/model/drills.ts';
import { Icon } from '../../controls/icons.tsx';
import { requestSubject } from '../diagrams/diagram.ts';
import { answeredBy, pathOf } from './request-path.ts';
import { insteadOfLocalhost, type NodeAddress } from './localhost.ts';
import { publishedPages } from './published-pages.ts';
import { useLab } from '../context.tsx';
import { PageFrame } from './PageFrame.tsx';
import PathList from './PathList.tsx';
import * as badgeCss from '../../controls/badge.module.css';
import * as css from './browser.module.css';
import * as clusterTableCss from '../map/cluster-table.module.css';

const manyTimes = 10;
const requestsListed = 10;

/** A browser outside the cluster: address bar, page, and once it has made requests, their path and who answered. */
export default function BrowserPane({ view, t }: { view: View; t: Messages }): JSX.Element {
  const { lab, browser, diagrams, lesson: runner } = useLab();
  const { page, pending, isPreview } = browser;
  const own = view.requests.filter(({ from }) => from === 'browser');
  const ofPage = own.find(({ id }) => id === page.value?.requestId);
  const shown = own.find(({ id }) => requestSubject(id) === diagrams.subject.value) ?? ofPage ?? own.at(-1);
  const onNode = page.value?.fault ? insteadOfLocalhost(page.value.url, view) : undefined;
  // An incident's goal only counts the requests of its simulated users, and a drill those of its customers.
  const step = runner?.lesson.kind === 'incident' ? undefined : runner?.lesson.steps[runner.indexOf(runner.labStep)];
  const previewNote = step?.checks.length && !hasDrills(step) ? t.openedByItself : t.previewWithoutGoal;
  // A preview is an input, so in the past it would cut off the rest of the script.
  const isLive = lab.phase.is === 'live';
  useEffect(() => {
    if (isLive) browser.preview(publishedPages(view));
  }, [isLive, browser, view]);
  return (
    <div class={css.browser}>
      <AddressBar t={t} first={Object.values(view.hosts)[0]?.address ?? ''} />
      <div class={css.parts}>
        <div class={css.window}>
          <div class={css.sheet}>
            {onNode ? (
              <NotANode t={t} instead={onNode} />
            ) : page.value?.fault ? (
              <Failure t={t} fault={page.value.fault} at={ofPage?.hops.at(-1)} />
            ) : page.value ? (
              <PageFrame page={page.value} t={t} />
            ) : (
              <p class="mute">{t.noPage}</p>
            )}
          </div>
          <p class={css.statusline} role="status">
            {pending.value > 0 ? (
              <>
                <span class={`${badgeCss.badge} ${badgeCss.info}`}>{t.loading}</span>{' '}
                <button type="button" class="btn s" onClick={() => browser.stop()}>
                  {t.stopLoading}
                </button>
              </>
            ) : (
              page.value && (
                <>
                  <span
                    class={`${badgeCss.badge} ${page.value.fault || (page.value.status ?? 0) >= 400 ? badgeCss.bad : badgeCss.ok}`}
                  >
                    {page.value.status ?? t.noAnswer}
                  </span>{' '}
                  {isPreview.value ? previewNote : fill(t.tookMs, { n: Math.round(page.value.took / 1000) })}
                </>
              )
            )}
          </p>
        </div>
        {shown && (
          <aside>
            <h3>{t.requestPath}</h3>
            <PathList request={shown} path={pathOf(view, shown)} t={t} />
            <Answers view={view} requests={own.slice(-requestsListed)} shown={shown} t={t} />
          </aside>
        )}
      </div>
    </div>
  );
}

function AddressBar({ t, first }: { t: Messages; first: string }): JSX.Element {
  const { browser } = useLab();
  const { address, visited } = browser;
  const [typed, setTyped] = useState<string>();
  const value = typed ?? (address.value || `http://${first}/`);
  const go = (times: number): void => {
    setTyped(undefined);
    browser.visit(value, { times });
  };
  return (
    <form
      class={css.bar}
      onSubmit={(event) => {
        event.preventDefault();
        go(1);
      }}
    >
      <button
        type="button"
        class="btn icon s quiet"
        aria-label={t.pageBefore}
        aria-disabled={visited.value.length < 2}
        onClick={() => browser.goBack()}
      >
        <Icon name="back" />
      </button>
      <button type="submit" class="btn icon s quiet" aria-label={t.reload}>
        <Icon name="reset" />
      </button>
      <input
        type="text"
        class="grow mono"
        aria-label={t.address}
        value={value}
        spellcheck={false}
        autocomplete="off"
        autocapitalize="off"
        onInput={(event) => setTyped(event.currentTarget.value)}
      />
      <button type="button" class="btn s" onClick={() => go(manyTimes)}>
        {fill(t.times, { n: manyTimes })}
      </button>
    </form>
  );
}

/** The browser's own error page. */
function Failure({ t, fault, at }: { t: Messages; fault: string; at: string | undefined }): JSX.Element {
  const { title, why } = lookUp(t.faults, fault) ?? { title: t.noAnswer, why: fault };
  return (
    <div class={css.failure}>
      <h3>{title}</h3>
      <p>{why}</p>
      {at !== undefined && at !== 'browser' && (
        <p class="mute">
          {t.endedAt} <b class="mono">{at}</b>
        </p>
      )}
    </div>
  );
}

/** The error page for `localhost`, which people type because it works in the hosts' terminals. */
function NotANode({ t, instead }: { t: Messages; instead: NodeAddress }): JSX.Element {
  const { browser } = useLab();
  const { url, port, isPublished } = instead;
  return (
    <div class={css.failure}>
      <h3>{t.localhost.title}</h3>
      <p>{t.localhost.why}</p>
      <p>
        {isPublished ? t.localhost.published : fill(t.localhost.unpublished, { port })}{' '}
        <button type="button" class={`${css.address} mono`} onClick={() => browser.visit(url)}>
          {url}
        </button>
      </p>
    </div>
  );
}

/** The latest requests, and how often each task answered them. */
function Answers(props: {
  view: View;
  requests: readonly RequestView[];
  shown: RequestView | undefined;
  t: Messages;
}): JSX.Element {
  const { view, requests, shown, t } = props;
  const { subject } = useLab().diagrams;
  const rows = requests.map((request) => ({ request, by: answeredBy(view, request) }));
  const counts = new Map<string, number>();
  for (const { by } of rows) if (by) counts.set(by.name, (counts.get(by.name) ?? 0) + 1);
  return (
    <>
      <h3>{t.whoAnswered}</h3>
      {counts.size === 0 && <p class="faint">{t.nobodyYet}</p>}
      <ul class={css.shares}>
        {[...counts].sort().map(([name, n]) => (
          <li key={name}>
            <span class="mono clip">{name}</span>
            <i style={{ width: `${(n / requests.length) * 100}%` }} aria-hidden="true" />
            <span class="num">{n}</span>
          </li>
        ))}
      </ul>
      {rows.length > 0 && (
        <table class={clusterTableCss.dataTable}>
          <caption class="vh">{t.recentRequests}</caption>
          <thead>
            <tr>
              {['#', t.container, t.task, t.node].map((word) => (
                <th key={word} scope="col">
                  {word}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.reverse().map(({ request, by }) => (
              <tr key={request.id} class={request.id === shown?.id ? css.on : undefined}>
                <td>
                  <button
                    type="button"
                    class="btn s quiet"
                    aria-pressed={requestSubject(request.id) === subject.value}
                    aria-label={fill(t.showPath, { n: request.id + 1 })}
                    onClick={() =>
                      (subject.value =
                        subject.value === requestSubject(request.id) ? undefined : requestSubject(request.id))
                    }
                  >
                    {request.id + 1}
                  </button>
                </td>
                {by ? (
                  <>
                    <td class="mono">{request.containerId?.slice(0, 12)}</td>
                    <td class="mono">{by.name}</td>
                    <td class="mono">{by.host}</td>
                  </>
                ) : (
                  <td colSpan={3}>{request.status ?? t.outcomes[request.outcome]}</td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}
