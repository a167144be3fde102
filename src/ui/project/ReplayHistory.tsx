import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Micros } from '../../client/phase.ts';
import type { Focus } from '../../lab/index.ts';
import { second } from '../../lab/time.ts';
import type { ChartMark } from '../charts/chart.ts';
import { TimeChart } from '../charts/TimeChart.tsx';
import { StageContext } from '../lab/context.tsx';
import { useLoaded } from '../lab/diagrams/use-diagram.ts';
import { createKeyboardTargets } from '../lab/map/keyboard.ts';
import { headline } from '../lab/map/visitors/DrillStrip.tsx';
import type { Player } from '../player/player.ts';
import { useScene } from '../player/use-scene.ts';
import { fill } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import type { StagedEvent } from './drill-events.ts';
import * as css from './replay.module.css';

/** The share of the axis after an event in which no other mark may cut its label short. */
const labelWidth = 0.2;

interface Props {
  player: Player;
  focus: Focus | undefined;
  events: readonly StagedEvent[];
}

/** A service's History in little space, with the drill's events on its axis. Pressing a moment goes there. */
export function ReplayHistory({ player, focus, events }: Props): JSX.Element {
  const { run, at, locale, t } = player;
  const [targets] = useState(() => createKeyboardTargets(''));
  const element = useRef<HTMLElement>(null);
  useEffect(() => targets.repair(element.current!));
  const scene = useScene(player, 'history', { focus, origin: run.from, hasFixedAxis: true });
  const chart = useLoaded('history')?.({ ...scene, step: undefined }).chart;
  if (!chart) return <section class={css.replayHistory} ref={element} />;

  const present = scene.view.drill!;
  const begun = events.filter((event) => event.at <= at);
  const staged = begun.map((event): ChartMark => {
    // An expectation mustn't read as a fact until it's met.
    const isOpen = event === begun.at(-1) && (present.failed !== undefined || !present.end);
    const text = headline(isOpen ? present : { ...event.drill, isRetrying: false }, locale, t).replaceAll('`', '');
    return { at: event.at, text, description: text, isFault: isOpen && present.failed !== undefined };
  });
  const room = labelWidth * (chart.until - chart.from);
  const others = chart.marks.filter(
    (mark) => !staged.some((each) => mark.at > each.at - second && mark.at < each.at + room),
  );
  const marks = [...staged, ...others].sort((a, b) => a.at - b.at);
  const rows = chart.rows.filter(({ id }) => id !== 'waits');
  const title = fill(projectWords[locale].historyOf, { service: chart.service });
  const controls = {
    targets,
    show: (to: Micros) => player.seek(to),
    asked: undefined,
    showMoment: t.diagrams.showMoment,
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- The arrow keys move between its buttons.
    <section class={css.replayHistory} ref={element} aria-label={title} onKeyDown={targets.onKeyDown}>
      <h3>{title}</h3>
      <StageContext.Provider value={player}>
        <TimeChart chart={{ ...chart, marks, rows, legend: [] }} controls={controls} />
      </StageContext.Provider>
    </section>
  );
}
