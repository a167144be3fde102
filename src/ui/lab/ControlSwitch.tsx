import type { JSX } from 'preact';
import { savePreference } from '../storage/preferences.ts';
import type { Messages } from '../words/index.ts';
import { Icon } from '../controls/icons.tsx';
import { useLab } from './context.tsx';
import { allControls } from './layout.ts';
import * as css from './introduced-controls.module.css';

/** Shows the controls that the course hasn't introduced yet, or that the step doesn't need. */
export function ControlSwitch({ t }: { t: Messages }): JSX.Element {
  const isOn = useLab().layout.showAllControls;
  const toggle = (): void => {
    isOn.value = document.documentElement.classList.toggle(allControls);
    savePreference(allControls, isOn.value ? 'on' : 'off');
  };
  return (
    <button type="button" class={`btn quiet ${css.controlSwitch}`} aria-pressed={isOn.value} onClick={toggle}>
      <Icon name="eye" />
      {t.allControls}
    </button>
  );
}
