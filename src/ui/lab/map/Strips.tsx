import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { View } from '../../../lab/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLesson } from '../context.tsx';
import { Glyph, Hex, Status } from '../../controls/status.tsx';
import { atQuorumLimit, hostRows, withoutLeader } from './model/hosts.ts';
import { groupWaiting, type TaskRow } from './model/tasks.ts';
import type { Palette } from './model/services.ts';
import { aboutHost, aboutTask } from '../why/subjects.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import * as css from './map.module.css';

/** A swarm that has lost its leader, or would lose it with the next manager: which of its managers are connected. */
export function QuorumStrip({ view, t }: { view: View; t: Messages }): JSX.Element | null {
  // In a lesson, the warning would give away what the learner is asked to predict or to find.
  const warns = useLesson() === undefined;
  const leaderless = withoutLeader(view);
  const managers = leaderless ?? (warns ? atQuorumLimit(view) : undefined);
  if (!managers) return null;
  const rows = leaderless ? hostRows(view, t).filter(({ node, apart }) => node?.role === 'manager' && !apart) : [];
  const asked = rows.find(({ host }) => host.powered && host.engine === 'running') ?? rows[0];
  return (
    <div class={leaderless ? `${css.strip} ${css.leaderless}` : `${css.strip} ${css.atLimit}`}>
      <b>
        {leaderless ? <Glyph name="failed" /> : <Icon name="faults" size={14} />}{' '}
        {leaderless ? t.noLeader : t.quorumAtLimit}
      </b>
      <span class="grow" />
      <span class="num">{fill(t.managersLeft, { n: managers.reachable, all: managers.all })}</span>
      {asked && <WhyButton {...aboutHost(asked)} label={t.noLeader} />}
    </div>
  );
}

/** Tasks that services want but no node has, and the scheduler's reasons. */
export function UnassignedTasks({
  rows,
  palette,
  t,
}: {
  rows: readonly TaskRow[];
  palette: Palette;
  t: Messages;
}): JSX.Element | null {
  if (rows.length === 0) return null;
  return (
    <div class={`${css.strip} ${css.tray}`}>
      <b>{t.unassigned}</b>
      {groupWaiting(rows).map((row) => (
        <span key={row.id} class="row">
          <Hex colour={palette.of(row.serviceId)} label={row.label} look="pending" />
          <b class="mono">{row.name}</b>
          <span class="mono">{row.image}</span>
          <Status glyph={row.glyph} word={row.word} />
          <WhyButton {...aboutTask(row)} />
        </span>
      ))}
      {[...new Set(rows.map(({ task }) => task?.error).filter(Boolean))].map((error) => (
        <p key={error} class={css.why}>
          {error}
        </p>
      ))}
    </div>
  );
}
