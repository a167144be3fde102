import type { JSX } from 'preact';
import { diagramNames, type DiagramName } from '../../../lab/details/names.ts';
import { fill } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { MoreMenu } from '../../controls/MoreMenu.tsx';
import { useStage } from '../context.tsx';
import * as css from './diagram.module.css';

interface Props {
  chosen: DiagramName;
  onChoose: (name: DiagramName) => void;
  /** Why no other diagram can be chosen. */
  locked?: string | undefined;
}

/** Chooses another diagram. */
export function DiagramMenu({ chosen, onChoose, locked }: Props): JSX.Element {
  const w = useStage().t.diagrams;
  const content = (
    <>
      {w.names[chosen]}
      <Icon name="down" size={12} />
    </>
  );
  return (
    <span data-control="layers">
      <MoreMenu
        id="diagram-menu"
        label={fill(w.menu, { name: w.names[chosen] })}
        button={{ class: 'btn s quiet', content }}
      >
        {locked && <p class="diagram-locked">{locked}</p>}
        {diagramNames.map((name) => (
          <button
            type="button"
            key={name}
            class={`btn quiet ${css.diagramChoice}`}
            aria-pressed={name === chosen}
            disabled={locked !== undefined}
            onClick={() => onChoose(name)}
          >
            <b>{w.names[name]}</b> <small>{w.about[name]}</small>
          </button>
        ))}
      </MoreMenu>
    </span>
  );
}
