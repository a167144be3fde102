import { useMemo } from 'preact/hooks';
import { HistoryRecorder } from '../../client/history/recorder.ts';
import type { Micros } from '../../client/phase.ts';
import type { DiagramName, Focus } from '../../lab/index.ts';
import { requestOf, type Scene } from '../lab/diagrams/diagram.ts';
import { hostRows } from '../lab/map/model/hosts.ts';
import type { Player } from './player.ts';

interface Options {
  readonly focus: Focus | undefined;
  readonly origin: Micros;
  readonly hasFixedAxis: boolean | undefined;
}

/** What a diagram is drawn from, at the moment that a player is at. */
export function useScene(player: Player, name: DiagramName, options: Options): Omit<Scene, 'step'> {
  const { focus, origin, hasFixedAxis } = options;
  const { run, at, palette, locale, t } = player;
  const subject = player.subject.value;
  const isHistory = name === 'history';
  // A task's bar turns red in hindsight, which would keep repainting the past while the recording plays.
  const visits = useMemo(() => (isHistory ? [...run.historyAt(run.until).visits] : []), [run, isHistory]);
  return useMemo(() => {
    const { view, details, command } = run.momentAt(at);
    return {
      ...{ view, subject, command, locale, t },
      hosts: hostRows(view, t),
      details: details[name],
      // Only History reads it, and writing it takes time.
      history: { ...(isHistory ? run.historyAt(at) : new HistoryRecorder()), visits },
      span: hasFixedAxis ? { origin, until: run.until } : undefined,
      focus: focus ?? [],
      request: requestOf(view, subject, command),
      colourOf: palette.of,
    };
  }, [run, at, visits, name, isHistory, subject, focus, origin, hasFixedAxis, palette, locale, t]);
}
