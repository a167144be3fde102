import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import type { View } from '../../../lab/index.ts';
import { registryState, registryStates, type RegistryState } from './model/faults.ts';
import { useLab } from '../context.tsx';
import * as css from './map.module.css';

/** The registry that all hosts pull from, and a choice of its faults. */
export function RegistryControl({ view, t }: { view: View; t: Messages }): JSX.Element | null {
  const { faults, capabilities } = useLab();
  if (!capabilities.canInjectFaults) return null;
  const state = registryState(view);
  return (
    <label class={state === 'good' ? `${css.registry} ${css.good}` : css.registry} data-control="tools">
      {t.registry}
      <select value={state} onChange={(event) => faults.setRegistry(event.currentTarget.value as RegistryState)}>
        {registryStates.map((each) => (
          <option key={each} value={each}>
            {registryWord(each, t)}
          </option>
        ))}
      </select>
    </label>
  );
}

const registryWord = (state: RegistryState, t: Messages): string =>
  ({ good: t.registryGood, cut: t.registryCut, slow: t.registrySlow })[state];
