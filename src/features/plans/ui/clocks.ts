import { clockAfter } from '../model/clock.ts';
import { preference, savePreference } from '../../../ui/storage/preferences.ts';

/** Writes the times of a plan as those of the clock, from the hour at which the class begins. The browser remembers it. */
export function startClocks(): void {
  const field = document.querySelector<HTMLInputElement>('[data-begins]')!;
  const write = (): void => {
    if (field.value === '') return;
    for (const time of document.querySelectorAll<HTMLElement>('[data-at]'))
      time.textContent = clockAfter(field.value, Number(time.dataset['at']));
  };
  field.value = preference('class-begins') ?? field.value;
  field.addEventListener('input', () => {
    write();
    savePreference('class-begins', field.value);
  });
  field.form!.addEventListener('submit', (event) => event.preventDefault());
  document.querySelector('[data-print]')!.addEventListener('click', () => print());
  write();
}
