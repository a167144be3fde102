import { useEffect, useRef, useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { SentLab } from '../../../model/protocol.ts';
import { RefusedByServer } from '../../../model/server-connection.ts';
import { terminalOf } from '../../../../../lab/script/tabs.ts';
import { Mirror } from '../../state/mirror.ts';
import { fill, type Locale } from '../../../../../ui/words/index.ts';
import { commonWords } from '../../../../../ui/words/sections/common.ts';
import type { ClassWords } from '../../../words/index.ts';
import { LabContext, useLab } from '../../../../../ui/lab/context.tsx';
import { DiagramView } from '../../../../../ui/lab/diagrams/DiagramView.tsx';
import { startScrolling } from '../../../../../ui/lab/scrolling.ts';
import Timeline from '../../../../../ui/lab/time/Timeline.tsx';
import type { LessonChoice } from '../../teach/LessonOptions.tsx';
import * as css from './learner-panel.module.css';
import * as terminalCss from '../../../../../ui/lab/terminal/terminal.module.css';
import * as timeCss from '../../../../../ui/lab/time/time.module.css';

interface Props {
  readonly name: string;
  readonly w: ClassWords;
  readonly locale: Locale;
  readonly ask: (from: number, lab?: number) => Promise<SentLab>;
  /** Milliseconds between two requests for new lines; absent: the lab doesn't change. */
  readonly every?: number;
  readonly steps?: LessonChoice['steps'] | undefined;
  /** Sends keys to the learner's terminal; absent: the terminal is read-only. */
  readonly onInput?: ((terminal: string, keys: string) => void) | undefined;
  /** Other views of the same lab. */
  readonly children?: ComponentChildren;
}

/** Another person's cluster as they see it: map and terminal, live or at an earlier moment. */
export function MirrorView({ name, w, locale, ask, every, steps, onInput, children }: Props): JSX.Element {
  const [mirror, setMirror] = useState<Mirror>();
  const [isTooLarge, setTooLarge] = useState(false);
  const [hasMap, setHasMap] = useState(true);
  const t = commonWords[locale];
  const latestAsk = useRef(ask);
  latestAsk.current = ask;
  useEffect(() => {
    const own = new Mirror(locale, (from, lab) => latestAsk.current(from, lab));
    setMirror(own);
    // After any other failure, the next request also gets what this one missed.
    const look = (): void =>
      void own.refresh().then(
        () => setTooLarge(false),
        (error: unknown) => setTooLarge(error instanceof RefusedByServer && error.reason === 'too large'),
      );
    look();
    const timer = every === undefined ? undefined : setInterval(look, every);
    return () => {
      clearInterval(timer);
      own.close();
    };
  }, [every, locale]);
  const page = mirror?.page.value;
  if (!page || isTooLarge) return <p class={`${css.mirror} ${css.none}`}>{isTooLarge ? w.labTooLarge : t.loading}</p>;
  // Keys reach the learner's present, which the teacher doesn't see from an earlier moment.
  const type = page.lab.phase.is === 'past' ? undefined : onInput;
  return (
    <LabContext.Provider value={page}>
      <div class={css.mirror}>
        {hasMap && <DiagramView view={page.drawn.view} t={t} />}
        <div class={css.mirrorTerminal}>
          <p class="row">
            <b class="mono grow">{page.terminals.active}</b>
            <span class="mute">{type ? w.canType : w.readOnly}</span>
            <button type="button" class="btn s quiet" onClick={() => setHasMap(!hasMap)}>
              {hasMap ? w.hideMap : w.showMap}
            </button>
          </p>
          <MirrorScreen label={fill(type ? w.terminalOpen : w.terminalOf, { name })} onInput={type} />
        </div>
        <div class={timeCss.time}>
          <Timeline {...{ t, steps }} />
        </div>
      </div>
      {children}
    </LabContext.Provider>
  );
}

function MirrorScreen(props: { label: string; onInput: Props['onInput'] }): JSX.Element {
  const { label, onInput } = props;
  const { terminals } = useLab();
  const frame = useRef<HTMLDivElement>(null);
  const send = useRef(onInput);
  send.current = onInput;
  const host = terminals.active;
  useEffect(() => {
    let cleanUps: (() => void)[] = [];
    let gone = false;
    void import('../../../../../ui/lab/terminal/screen/xterm-screen.ts').then(({ createScreen }) => {
      if (gone || !frame.current) return;
      const screen = createScreen(frame.current, {
        onInput: (keys) => send.current?.(terminalOf(host), keys),
        onResize: () => undefined,
        onEdit: () => undefined,
      });
      cleanUps = [startScrolling(frame.current, screen.terminal), terminals.attach(host, screen), screen.dispose];
    });
    return () => {
      gone = true;
      for (const cleanUp of cleanUps) cleanUp();
    };
  }, [terminals, host]);
  return (
    // As in a lab: the frame is the tab stop, Enter enters the terminal, Esc and Tab leave it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div class={terminalCss.screen} ref={frame} role="group" aria-label={label} tabIndex={0}>
      <div class={terminalCss.glass} />
    </div>
  );
}
