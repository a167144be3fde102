import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { savePreference } from '../storage/preferences.ts';
import type { Messages } from '../words/index.ts';
import { Icon } from '../controls/icons.tsx';

/** The name of the preference, and of the class that LessonPage.astro gives the document before anything is drawn. */
const name = 'all-controls';

/** Shows the controls that the course hasn't introduced yet. */
export function ControlSwitch({ t }: { t: Messages }): JSX.Element {
  const [isOn, setOn] = useState(document.documentElement.classList.contains(name));
  const toggle = (): void => {
    const on = document.documentElement.classList.toggle(name);
    savePreference(name, on ? 'on' : 'off');
    setOn(on);
  };
  return (
    <button type="button" class="btn quiet control-switch" aria-pressed={isOn} onClick={toggle}>
      <Icon name="eye" />
      {t.allControls}
    </button>
  );
}
