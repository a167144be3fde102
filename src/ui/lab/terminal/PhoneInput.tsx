import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { latinKeys } from '../../../text/keyboard.ts';
import { withPlainSigns } from './plain-text.ts';
import { ShellLine } from './shell-line.ts';
import { keepUnsentLine, readUnsentLine } from './unsent-line.ts';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLab } from '../context.tsx';
import type { LabPage } from '../lab-page.ts';
import * as terminalCss from './terminal.module.css';
import * as css from './typing.module.css';

const keys: Readonly<Record<string, string>> = { Tab: '\t', '↑': '\x1b[A', '↓': '\x1b[B' };
const signs = { usual: ['|', '-', '/'], more: ['$', '(', ')', "'", ':', '=', '>', '~'] };
const arrows: Readonly<Record<string, string>> = { ArrowUp: '\x1b[A', ArrowDown: '\x1b[B' };

interface Props {
  t: Messages;
  /** Whether the field's text survives a reload, as the labs on the site's own pages do. */
  isKept?: boolean;
}

/**
 * On a phone, commands are typed into a separate field, with buttons for special keys: the terminal itself never opens
 * the on-screen keyboard. `Ctrl` applies to the next letter. The field itself holds the line, so that what was typed
 * before this component was hydrated stays there.
 */
export function PhoneInput({ t, isKept = false }: Props): JSX.Element {
  const { terminals, commands, stage } = useLab();
  const [control, setControl] = useState(false);
  const [showsMore, setShowsMore] = useState(false);
  /** The line, while it's too long for the field. */
  const [longLine, setLongLine] = useState('');
  const host = terminals.active;
  const ref = useRef<HTMLInputElement>(null);
  /** The line before the latest key. */
  const before = useRef('');
  const [shell] = useState(() => new ShellLine());
  const write = useCallback(
    (line: string): void => {
      before.current = line;
      // Writing the same text would end the composition of a Korean syllable.
      if (ref.current!.value !== line) ref.current!.value = line;
      setLongLine(line !== '' && ref.current!.scrollWidth > ref.current!.clientWidth ? line : '');
      if (isKept) keepUnsentLine(shell.unsent(line));
    },
    [isKept, shell],
  );
  const line = (): string => withPlainSigns(ref.current!.value);
  useLayoutEffect(() => {
    write(line() || (isKept ? readUnsentLine() : ''));
    return takeTaps(ref.current!, stage.pointed);
  }, [isKept, write, stage]);
  useLayoutEffect(() => {
    const field = ref.current!;
    commands.field = {
      isUsed: () => getComputedStyle(field.closest(`.${css.phoneInput}`)!).display !== 'none',
      read: () => field.value,
      write,
    };
    return () => void (commands.field = undefined);
  }, [commands, write]);
  useShellLine(shell, (edit) => write(edit(line())));
  const handOver = (): string => shell.handOver(line(), cursorLineOf(terminals));
  const change = (): void => {
    const letter = latinKeys(line().slice(before.current.length)).toLowerCase();
    if (!control || !/^[a-z]$/.test(letter)) return write(line());
    setControl(false);
    terminals.type(host, String.fromCharCode(letter.charCodeAt(0) - 96));
    write(before.current);
  };
  const press = (data: string): void => {
    terminals.type(host, handOver() + data);
    write(data === '\r' ? shell.end() : ref.current!.value);
  };
  /** A line that nothing would read waits for the terminal, like the command of a button. */
  const send = (): void => {
    if (line().trim() === '' || shell.isShared || !commands.ignoresInput(host)) return press('\r');
    commands.add({ host, line: line(), isRaw: true });
    write('');
  };
  /** The field holds one line. Pasted text with several lines goes to the terminal, which waits for Enter. */
  const paste = (event: ClipboardEvent): void => {
    const text = event.clipboardData?.getData('text/plain').trim() ?? '';
    const screen = terminals.screenOf(host);
    if (!text.includes('\n') || !screen) return;
    event.preventDefault();
    if (line() !== '') terminals.type(host, handOver());
    screen.paste(withPlainSigns(text));
    write(shell.end());
  };
  return (
    <div class={`${css.phoneInput} needs-js`}>
      {longLine !== '' && (
        <p class={css.longLine} aria-hidden="true">
          {longLine.split(/(\s+)/).map((word, i) => (i % 2 === 1 ? word : <span key={i}>{word}</span>))}
        </p>
      )}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          send();
        }}
      >
        <span class={`${css.p} mono`} aria-hidden="true">
          #
        </span>
        <input
          ref={ref}
          aria-label={fill(t.commandLine, { host })}
          autocapitalize="off"
          autocomplete="off"
          autocorrect="off"
          enterkeyhint="go"
          spellcheck={false}
          onInput={change}
          onPaste={paste}
          onKeyDown={(event) => {
            const { key, isComposing } = event;
            if (isComposing) return;
            // The terminal's line may have text that the field never had, such as a paste.
            if (key === 'Backspace' && line() === '') terminals.type(host, '\x7f');
            if (arrows[key] === undefined) return;
            event.preventDefault();
            press(arrows[key]);
          }}
        />
        {/*
          Keep the focus in the field here too: otherwise the keyboard closes, the layout moves, and the tap misses the
          button.
        */}
        <button
          type="submit"
          class="btn icon primary"
          aria-label={t.send}
          onMouseDown={(event) => event.preventDefault()}
        >
          <Icon name="prompt" />
        </button>
      </form>
      {/* Keep the focus in the field, so that the on-screen keyboard stays open. */}
      <div class={css.keys} role="toolbar" aria-label={t.keys} onPointerDown={(event) => event.preventDefault()}>
        {!showsMore && (
          <>
            {Object.entries(keys).map(([name, data]) => (
              <button type="button" key={name} onClick={() => press(data)}>
                {name}
              </button>
            ))}
            <button type="button" aria-pressed={control} onClick={() => setControl(!control)}>
              Ctrl
            </button>
          </>
        )}
        {signs[showsMore ? 'more' : 'usual'].map((sign) => (
          <button type="button" key={sign} onClick={() => write(line() + sign)}>
            {sign}
          </button>
        ))}
        <button type="button" aria-label={t.moreKeys} aria-pressed={showsMore} onClick={() => setShowsMore(!showsMore)}>
          $=
        </button>
      </div>
    </div>
  );
}

const cursorLineOf = (terminals: LabPage['terminals']): string =>
  terminals.screenOf(terminals.active)?.cursorLine() ?? '';

/**
 * Follows the shell's line until it's run, or another terminal comes to the front.
 * @param editField replaces the field's text with what a function makes of it
 */
function useShellLine(shell: ShellLine, editField: (edit: (text: string) => string) => void): void {
  const { lab, terminals } = useLab();
  const latest = useRef(editField);
  latest.current = editField;
  const host = terminals.active;
  useLayoutEffect(() => {
    const edit: typeof editField = (change) => shell.isShared && latest.current(change);
    const end = (): void => edit((text) => shell.end(text));
    let stops: (() => void)[] = [];
    const stopFollowing = lab.eachRun((run) => {
      end();
      stops = [
        run.on('message', ({ type }) => type === 'command' && end()),
        run.on('output', () => edit((text) => shell.follow(text, cursorLineOf(terminals)))),
      ];
    });
    return () => [stopFollowing, ...stops].forEach((stop) => stop());
  }, [lab, terminals, shell, host]);
  const { isReady } = lab;
  useLayoutEffect(() => {
    if (!isReady) return undefined;
    // Otherwise the next command would be appended to text that the field doesn't show.
    const adopt = (): void => latest.current((text) => shell.adopt(text, cursorLineOf(terminals)));
    adopt();
    return terminals.onAttach(adopt);
  }, [terminals, shell, host, isReady]);
}

/**
 * Moves the focus to the field when a finger taps a terminal, where the field is shown. A tap that points at a name
 * leaves the keyboard closed. Returns a function that stops it.
 */
function takeTaps(field: HTMLInputElement, pointed: LabPage['stage']['pointed']): () => void {
  const listening = new AbortController();
  const isTap = (event: MouseEvent): boolean =>
    event.target instanceof Element &&
    event.target.closest(`.${terminalCss.screen}, .${terminalCss.lastRows}`) !== null &&
    field.checkVisibility() &&
    matchMedia('(pointer: coarse)').matches;
  // The terminal takes the focus at `mousedown`, and browsers open the keyboard at `click`.
  for (const type of ['mousedown', 'click'] as const)
    document.addEventListener(
      type,
      (event) => {
        if (!isTap(event)) return;
        event.preventDefault();
        event.stopPropagation();
        if (type === 'mousedown' || pointed.peek()) return;
        field.focus({ preventScroll: true });
        // On a page that scrolls, the field may be below the window's edge.
        field.scrollIntoView({ block: 'nearest' });
      },
      { capture: true, signal: listening.signal },
    );
  return () => listening.abort();
}
