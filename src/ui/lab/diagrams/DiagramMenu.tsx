import type { JSX } from 'preact';
import { diagramNames } from '../../../lab/details/names.ts';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { MoreMenu } from '../../controls/MoreMenu.tsx';
import { useLab } from '../context.tsx';
import type { ShownDiagram } from './use-diagram.ts';

/** Chooses another diagram. */
export function DiagramMenu({ shown, t }: { shown: ShownDiagram; t: Messages }): JSX.Element {
  const { diagrams, why } = useLab();
  const w = t.diagrams;
  const isLocked = shown.withheld === 'cause';
  const content = (
    <>
      {w.names[shown.name]}
      <Icon name="down" size={12} />
    </>
  );
  return (
    <span data-control="layers">
      <MoreMenu
        id="diagram-menu"
        label={fill(w.menu, { name: w.names[shown.name] })}
        button={{ class: 'btn s quiet', content }}
      >
        {isLocked && <p class="diagram-locked">{why.isOffered.value ? w.locked : w.lockedWithoutWhy}</p>}
        {diagramNames.map((name) => (
          <button
            type="button"
            key={name}
            class="btn quiet diagram-choice"
            aria-pressed={name === shown.name}
            disabled={isLocked}
            onClick={() => diagrams.choose(name)}
          >
            <b>{w.names[name]}</b> <small>{w.about[name]}</small>
          </button>
        ))}
      </MoreMenu>
    </span>
  );
}
