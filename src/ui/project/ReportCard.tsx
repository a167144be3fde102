import type { JSX } from 'preact';
import type { SharedTest } from '../../sharing/index.ts';
import { Icon } from '../controls/icons.tsx';
import { richText } from '../controls/RichText.tsx';
import { fill, type Locale } from '../words/index.ts';
import { commonWords } from '../words/sections/common.ts';
import { projectWords } from '../words/sections/project.ts';
import * as css from './report-card.module.css';

type Check = SharedTest['checks'][number];

/** All results of a test at a glance, by the project that asked for each. */
export function ReportCard({ test: { title, checks }, locale }: { test: SharedTest; locale: Locale }): JSX.Element {
  const w = projectWords[locale].card;
  const tallies = checks.flatMap(({ tally }) => tally ?? []);
  const sum = (key: keyof (typeof tallies)[number]): number => tallies.reduce((all, each) => all + each[key], 0);
  const figures = [
    [w.kept, checks.filter(({ isMet }) => isMet).length, checks.length],
    [w.served, sum('customers') - sum('noticed'), sum('customers')],
    [w.orders, sum('orders') - sum('lost'), sum('orders')],
  ] as const;
  // Their titles begin with their numbers. Undefined, for this project's own, is sorted last.
  const sources = [...new Set(checks.map(({ from }) => from))].sort((a, b) =>
    a!.localeCompare(b!, locale, { numeric: true }),
  );
  return (
    <div class={css.reportCard} data-passed={checks.every(({ isMet }) => isMet) || undefined}>
      <dl>
        {figures.map(([name, n, all]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd class="num">
              <b>{n.toLocaleString(locale)}</b> /&nbsp;{all.toLocaleString(locale)}
            </dd>
          </div>
        ))}
      </dl>
      <div class={css.reportGroups}>
        {sources.map((source) => (
          <section key={source ?? ''}>
            <h2>{source ?? title}</h2>
            <ul>{checks.map((check, i) => check.from === source && <Result key={i} {...{ check, locale }} />)}</ul>
          </section>
        ))}
      </div>
    </div>
  );
}

function Result({ check: { words, isMet, tally }, locale }: { check: Check; locale: Locale }): JSX.Element {
  const w = projectWords[locale];
  const { noticed = 0, lost = 0 } = tally ?? {};
  const costs = [
    noticed > 0 && fill(w.score.noticed, { n: noticed }),
    lost > 0 && fill(w.score.lost, { n: lost }),
    !isMet && tally?.orders === 0 && commonWords[locale].drill.unknown,
  ];
  return (
    <li data-state={isMet ? 'met' : 'failed'}>
      <Icon name={isMet ? 'check' : 'cross'} size={14} />
      <span>
        <span class="vh">{isMet ? commonWords[locale].checkMet : w.failed} </span>
        {richText(words)}
        {costs.some(Boolean) && <small class="mute">{costs.filter(Boolean).join(' · ')}</small>}
      </span>
    </li>
  );
}
