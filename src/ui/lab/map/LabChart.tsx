import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Micros } from '../../../client/phase.ts';
import { TimeChart } from '../../charts/TimeChart.tsx';
import type { Messages } from '../../words/index.ts';
import { useLiveLab, useStage } from '../context.tsx';
import { HostMenus } from './HostMenus.tsx';
import type { HostRow } from './model/hosts.ts';
import type { Picture } from './model/picture.ts';
import type { Drawing } from './shapes/drawing.ts';

interface Props {
  chart: NonNullable<Picture['chart']>;
  rows: readonly HostRow[];
  drawing: Drawing;
  t: Messages;
}

/** A chart of a lab or a recording. Pressing a moment shows the cluster as it was then. */
export function LabChart({ chart, rows, drawing: { view, targets }, t }: Props): JSX.Element {
  const [stage, page] = [useStage(), useLiveLab()];
  const [asked, setAsked] = useState<Micros>();
  const show = (pressed: Micros): void => {
    if (pressed > view.clock.now) return;
    const at = Math.max(pressed, view.clock.start);
    setAsked(at);
    void Promise.resolve(stage.showMoment(at, chart.service, chart.timeOf(at))).finally(() => setAsked(undefined));
  };
  return (
    <>
      <TimeChart chart={chart} controls={{ targets, show, asked, showMoment: t.diagrams.showMoment }} />
      {page && <HostMenus rows={rows} t={t} />}
    </>
  );
}
