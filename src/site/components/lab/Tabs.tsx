import type { JSX, TargetedKeyboardEvent } from 'preact';
import type { Control } from '../../../lessons/controls.ts';
import { Icon, type IconName } from '../icons.tsx';

interface Tab {
  id: string;
  label: string;
  mono?: boolean;
  icon?: IconName;
  /** Its name, if a lesson can hide it. */
  control?: Control;
}

/** A row of tabs with one tab stop; the arrow keys move and select. */
export function Tabs(props: {
  label: string;
  tabs: readonly Tab[];
  selected: string;
  /** The ID of the panel that the tabs switch. */
  panel: string;
  onSelect: (id: string) => void;
  /** Called after a click or Enter on a tab, but not after the arrow keys, which stay in the row. */
  onPress?: (id: string) => void;
}): JSX.Element {
  const { label, tabs, selected, panel, onSelect, onPress } = props;
  const onKeyDown = (event: TargetedKeyboardEvent<HTMLDivElement>): void => {
    const buttons = event.currentTarget.querySelectorAll<HTMLElement>('[role=tab]');
    const shown = tabs.filter((_, i) => buttons[i]!.offsetWidth > 0);
    const at = shown.findIndex((tab) => tab.id === selected);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: shown.length - 1 }[event.key];
    if (to === undefined || event.altKey) return;
    event.preventDefault();
    const next = shown[(to + shown.length) % shown.length]!;
    onSelect(next.id);
    buttons[tabs.indexOf(next)]!.focus();
  };
  return (
    <div class="tl" role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map((tab) => (
        <button
          type="button"
          key={tab.id}
          role="tab"
          data-control={tab.control}
          class={tab.mono ? 'mono' : undefined}
          aria-selected={tab.id === selected}
          aria-controls={panel}
          tabIndex={tab.id === selected ? 0 : -1}
          onClick={() => {
            onSelect(tab.id);
            onPress?.(tab.id);
          }}
        >
          {tab.icon && <Icon name={tab.icon} />}
          {tab.label}
        </button>
      ))}
    </div>
  );
}
