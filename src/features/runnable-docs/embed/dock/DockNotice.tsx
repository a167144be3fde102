import type { ComponentChildren, JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { fill } from '../../../../ui/words/index.ts';
import type { Outcome } from '../../../../blocks/outcome.ts';
import type { dockWords } from '../../words/index.ts';
import type { DockBlocks, Report } from './dock-blocks.ts';
import * as css from './dock-lab.module.css';
import * as noticeCss from '../../../../ui/lab/terminal/notices/notice.module.css';

type Words = (typeof dockWords)['en'];

interface Props {
  blocks: DockBlocks;
  w: Words;
  /** These move the focus from the page to the dock, and back. */
  enter: () => void;
  leave: () => void;
}

const Notice = ({ text, children }: { text: ComponentChildren; children?: ComponentChildren }): JSX.Element => (
  <div class={noticeCss.notice}>
    <p class="grow">{text}</p>
    {children}
  </div>
);

function Offer({ blocks, w, enter, leave, count }: Props & { count: number }): JSX.Element {
  useEffect(enter, [enter]);
  const answer = (runsAbove: boolean) => (): void => {
    leave();
    blocks.answerOffer(runsAbove);
  };
  return (
    <Notice text={<span id="offer">{w.offer}</span>}>
      <button type="button" class="btn s primary" data-answer aria-describedby="offer" onClick={answer(true)}>
        {fill(w.runAbove, { n: count })}
      </button>
      <button type="button" class="btn s" onClick={answer(false)}>
        {w.runOnly}
      </button>
    </Notice>
  );
}

/** A field for each placeholder, because a phone has no keys for editing the terminal's line. */
function Placeholders({
  blocks,
  w,
  enter,
  leave,
  names,
  lastValues,
}: Props & Record<'names' | 'lastValues', readonly string[]>): JSX.Element {
  useEffect(() => void (matchMedia('(pointer: fine)').matches && enter()), [enter, names]);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const fields = [...(event.currentTarget as HTMLFormElement).querySelectorAll('input')];
    blocks.supply(new Map(fields.map(({ value }, i) => [names[i]!, value.trim()])));
    leave();
  };
  return (
    <form onSubmit={submit}>
      <Notice text={w.placeholders}>
        {names.map((name, i) => (
          <input
            key={name}
            class="mono"
            aria-label={name}
            placeholder={name}
            defaultValue={lastValues[i]}
            onFocus={(event) => event.currentTarget.select()}
            required
            autocapitalize="off"
            autocomplete="off"
            spellcheck={false}
          />
        ))}
        <button type="submit" class="btn s primary">
          {w.run}
        </button>
        <button type="button" class="btn s quiet" onClick={() => (leave(), blocks.cancel())}>
          {w.cancel}
        </button>
      </Notice>
    </form>
  );
}

/** The focus is still on the page's button, where Enter would stop the command. */
function Question({ w, enter }: Props): JSX.Element {
  useEffect(enter, [enter]);
  return <Notice text={w.question} />;
}

/** Tokens are too long to show, and their ends tell them apart. */
const shortened = (text: string): string => (text.length > 32 ? `${text.slice(0, 14)}…${text.slice(-5)}` : text);

function sentencesOf(
  { hasFormedSwarm, hasReplacedContainer, saved, outcome, elsewhere, mayNeedEarlierPage, unknownHost }: Report,
  w: Words,
): string[] {
  const endings: Partial<Record<Outcome, string>> = {
    'not needed': w.notNeeded,
    'failed as expected': w.expected,
    'not in container': w.notInContainer,
    'no terminal': w.hostOff,
    incomplete: w.incomplete,
  };
  return [
    unknownHost !== undefined && fill(w.unknownHost, { host: unknownHost }),
    hasFormedSwarm && w.formed,
    hasReplacedContainer && w.replacedContainer,
    saved && fill(w.saved, saved),
    outcome && endings[outcome],
    elsewhere && fill(w.elsewhere, { service: elsewhere.service, hosts: `\`${elsewhere.hosts.join('`, `')}\`` }),
    mayNeedEarlierPage && w.earlierPage,
  ].filter((each) => typeof each === 'string');
}

/** The one thing that the reader most needs to know about their blocks. */
export function DockNotice(props: Props): JSX.Element | null {
  const { blocks, w } = props;
  const [offer, obstacle, report] = [blocks.offer.value, blocks.obstacle.value, blocks.report.value];
  if (offer) return <Offer key={offer.block} {...props} count={offer.above.length} />;
  if (obstacle?.is === 'placeholders')
    return <Placeholders {...props} names={obstacle.names} lastValues={obstacle.lastValues} />;
  if (obstacle?.is === 'question') return <Question {...props} />;
  if (obstacle?.is === 'reboot') return <Notice text={w.rebooting} />;
  if (obstacle)
    return (
      <Notice text={richText(fill(w.busy, { host: obstacle.tab }))}>
        <button type="button" class="btn s" onClick={() => blocks.interruptObstacle()}>
          {w.interrupt}
        </button>
      </Notice>
    );
  if (blocks.toCatchUp.value > 0) return <Notice text={fill(w.catchingUp, { n: blocks.toCatchUp.value })} />;
  const { unsavedFile = -1 } = report;
  const file = blocks.page[unsavedFile]?.file;
  if (file)
    return (
      <Notice text={richText(fill(w.unsavedFile, { path: file.path }))}>
        <button type="button" class="btn s" onClick={() => (props.leave(), blocks.press(unsavedFile, []))}>
          {w.saveFile}
        </button>
      </Notice>
    );
  const sentences = sentencesOf(report, w);
  const { replacements = [] } = report;
  if (sentences.length + replacements.length === 0) return null;
  const filled = replacements.map(({ from, to }) => (
    <span key={from} class={css.replacement}>
      <code>{shortened(from)}</code> → <code>{shortened(to)}</code>
    </span>
  ));
  return <Notice text={[richText(sentences.join(' ')), filled.length > 0 && ` ${w.filled}`, filled]} />;
}
