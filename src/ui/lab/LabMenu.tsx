import { createContext, type ComponentChildren, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { Icon } from '../controls/icons.tsx';
import { MoreMenu } from '../controls/MoreMenu.tsx';
import type { Messages } from '../words/index.ts';
import * as timeCss from './time/time.module.css';

export const labMenuId = 'time-menu';

/** The options of the panes around a toolbar, which its menu lists after its own entries. */
export const PaneOptions = createContext<ComponentChildren>(undefined);

/** The lab's one menu. */
export function LabMenu({ t, children }: { t: Messages; children?: ComponentChildren }): JSX.Element | null {
  const options = useContext(PaneOptions);
  if (!children && !options) return null;
  const content = (
    <>
      {t.lab}
      <Icon name="down" size={12} />
    </>
  );
  return (
    <MoreMenu id={labMenuId} label={t.labMenu} button={{ class: 'btn s quiet', content }}>
      {children}
      {options}
    </MoreMenu>
  );
}

/** Takes the time bar's place in a lab without time controls. */
export const MenuBar = ({ t, children }: { t: Messages; children?: ComponentChildren }): JSX.Element => (
  <div class={timeCss.time}>
    <span class="grow" />
    <LabMenu t={t}>{children}</LabMenu>
  </div>
);
