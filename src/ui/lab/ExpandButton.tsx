import type { JSX } from 'preact';
import { Icon } from '../controls/icons.tsx';
import { fill } from '../words/index.ts';
import { useLab } from './context.tsx';
import type { LabHalf } from './layout.ts';
import * as smallToolbarCss from './time/small-toolbar.module.css';

/** In a small window, lets one half of the lab take the other's room, of which only the row of tabs stays. */
export function ExpandButton({ half }: { half: LabHalf }): JSX.Element {
  const { layout, t } = useLab();
  const label = fill(t.expand, { pane: t[half === 'map' ? layout.upperView.value : half] });
  return (
    <button
      type="button"
      class={`btn s icon quiet ${smallToolbarCss.expand} needs-js`}
      aria-label={label}
      title={label}
      aria-pressed={layout.expanded.value === half}
      onClick={() => layout.toggleExpanded(half)}
    >
      <Icon name="expand" size={14} />
    </button>
  );
}
