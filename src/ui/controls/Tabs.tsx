import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX, TargetedKeyboardEvent } from 'preact';
import type { Control } from '../../lessons/model/controls.ts';
import { Icon, type IconName } from './icons.tsx';
import { ShortName } from '../lab/map/ShortName.tsx';
import * as css from './tabs.module.css';

interface Tab {
  id: string;
  label: string;
  /** Makes the label a name in monospace, of which this much is left out if the tabs don't fit. */
  prefix?: string | undefined;
  /** Shown after the label, in smaller print: a count or a file's name. */
  note?: string;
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
  /** The name of a menu with all tabs, which is shown while some of them are out of view. */
  menuLabel?: string;
}): JSX.Element {
  const { label, tabs, selected, panel, onSelect, onPress, menuLabel } = props;
  const row = useRef<HTMLDivElement>(null);
  const [overflows, setOverflows] = useState(false);
  useEffect(() => {
    const list = row.current!;
    // The observer also reports the size at first.
    const observer = new ResizeObserver(() => {
      setOverflows(list.scrollWidth > list.clientWidth);
      revealSelected(list);
    });
    observer.observe(list);
    return () => observer.disconnect();
  }, [selected, tabs.length]);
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
    <>
      <div class={css.tl} ref={row} role="tablist" aria-label={label} onKeyDown={onKeyDown}>
        {tabs.map((tab) => (
          <button
            type="button"
            key={tab.id}
            role="tab"
            data-control={tab.control}
            {...(tab.prefix !== undefined && {
              class: 'mono',
              style: { '--letters': tab.label.length - Math.max(0, tab.prefix.length - 1) },
            })}
            aria-selected={tab.id === selected}
            aria-controls={panel}
            tabIndex={tab.id === selected ? 0 : -1}
            onClick={() => {
              onSelect(tab.id);
              onPress?.(tab.id);
            }}
          >
            {tab.icon && <Icon name={tab.icon} />}
            {tab.prefix === undefined ? (
              tab.label
            ) : (
              <ShortName name={tab.label} prefix={tab.prefix} label={tab.label} />
            )}
            {tab.note && <small>{tab.note}</small>}
          </button>
        ))}
      </div>
      {overflows && menuLabel !== undefined && (
        <select
          class={css.allTabs}
          aria-label={menuLabel}
          title={menuLabel}
          value={selected}
          onChange={(event) => onSelect(event.currentTarget.value)}
        >
          {tabs.map((tab) => (
            <option key={tab.id} value={tab.id}>
              {tab.label}
            </option>
          ))}
        </select>
      )}
    </>
  );
}

/** Centres the selected tab if it's cut off. `scrollIntoView` would also scroll the page. */
function revealSelected(list: HTMLElement): void {
  const tab = list.querySelector('[aria-selected=true]')?.getBoundingClientRect();
  const row = list.getBoundingClientRect();
  if (tab && (tab.left < row.left || tab.right > row.right))
    list.scrollLeft += (tab.left + tab.right - row.left - row.right) / 2;
}
