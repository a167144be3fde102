import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { Splitter } from '../controls/Splitter.tsx';
import type { Messages } from '../words/index.ts';
import { Shortcuts } from './accessibility/Shortcuts.tsx';
import { PhoneInput } from './terminal/PhoneInput.tsx';
import { Terminals } from './terminal/Terminals.tsx';
import { UpperPanes } from './UpperPanes.tsx';
import { ExpandButton } from './ExpandButton.tsx';
import { useLab } from './context.tsx';

interface Props {
  t: Messages;
  /** The CSS property that holds the terminals' height, and its range in pixels. */
  height?: { property: string; min: number; initial: number };
  /** Further buttons for the lab's menu. */
  tools?: ComponentChildren;
  /** Tips and other messages, directly below the terminal. */
  notices?: ComponentChildren;
  /** Commands to tap, above a phone's input field. */
  suggestions?: ComponentChildren;
  /** The time bar. */
  children: ComponentChildren;
}

const usualHeight = { property: '--term-h', min: 180, initial: 352 };

/** The layout of every lab: the map and its sibling panes, with the terminals below them. */
export function LabPanes({ t, height = usualHeight, tools, notices, suggestions, children }: Props): JSX.Element {
  useExpandedMark();
  return (
    <>
      <UpperPanes t={t} timeBar={children} action={<ExpandButton half="map" />}>
        {tools}
      </UpperPanes>
      <Splitter label={t.mapAndTerminal} orientation="horizontal" max={720} {...height} />
      <Terminals t={t} actions={<ExpandButton half="terminal" />}>
        {notices}
        {suggestions}
        <PhoneInput t={t} isKept />
      </Terminals>
      <Shortcuts t={t} />
    </>
  );
}

/** Tells small-lab.module.css which half is expanded. */
function useExpandedMark(): void {
  const half = useLab().layout.expanded.value;
  useLayoutEffect(() => {
    if (half === undefined) return undefined;
    const { dataset } = document.documentElement;
    dataset['expanded'] = half;
    return () => void delete dataset['expanded'];
  }, [half]);
}

/** Resizes the text beside a lab. */
export const TextSplitter = ({ t }: { t: Messages }): JSX.Element => (
  <Splitter label={t.textAndLab} property="--text-w" orientation="vertical" min={360} max={640} initial={448} />
);
