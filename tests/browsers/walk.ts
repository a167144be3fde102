import { storedKeys } from '../e2e/stored-labs.ts';
import { until, type Tab } from './tab.ts';

/** The rows of the terminal that is shown, without empty ones. */
export const rows = `[...document.querySelectorAll('.xterm-rows')].filter((each) => each.offsetParent)
  .flatMap((each) => [...each.children].map((row) => row.textContent.replaceAll('\\u00a0', ' ').trimEnd())).filter(Boolean)`;
export const terminal = '.terminal_screen:not([hidden])';
/** Whether the terminal can be clicked: while a saved lab is being replayed, a notice covers it. */
const open = `(() => {
  const { left, top, width, height } = document.querySelector('${terminal}').getBoundingClientRect();
  return Boolean(document.elementFromPoint(left + width / 2, top + height / 2)?.closest('${terminal}'));
})()`;

/**
 * The steps that must work in every browser: a lesson shows a prompt, a button runs a command, typed keys arrive (with
 * Tab and Hangul), a command is copied and pasted, the editor saves a file to the host, and the lab is restored after a
 * reload.
 *
 * @param told called after each successful step
 */
export async function walk(tab: Tab, address: string, told: (what: string) => void): Promise<void> {
  const shown = (): Promise<string[]> => tab.evaluate<string[]>(rows);
  const see = async (what: string, test: (rows: string[]) => boolean): Promise<void> => {
    await until(what, async () => test(await shown()));
    told(what);
  };
  const prompt = (lines: string[]): boolean => /^root@[\w-]+:~#$/.test(lines.at(-1) ?? '');
  const line = async (text: string): Promise<void> => {
    await tab.type(text);
    await tab.press('Enter');
  };

  await tab.goTo(address);
  await see('a prompt', prompt);

  await tab.evaluate(`[...document.querySelectorAll('[data-run]')].find((button) => button.offsetParent).click()`);
  // Below Safari's notice about storage, the command itself may have scrolled out of sight.
  await see('Run', (lines) => lines.some((each) => each.includes('verify: Service ')) && prompt(lines));

  // The solved step has scrolled on to its explanation, and the pinned goal covers the bottom of the text.
  await tab.evaluate(`document.querySelector('[data-now] [data-copy]').scrollIntoView({ block: 'start' })`);
  await tab.click('[data-now] [data-copy]');
  await tab.click(terminal);
  await tab.press('v', true);
  await see('Copy and Ctrl+V', (lines) => /# docker service create /.test(lines.at(-1) ?? ''));
  await tab.press('Enter');
  await see('a pasted command', prompt);

  await line('echo $((6*7))');
  await see('typing', (lines) => lines.includes('42') && prompt(lines));

  await tab.type('docker node l');
  await tab.press('Tab');
  await see('Tab', (lines) => /# docker node ls$/.test(lines.at(-1) ?? ''));
  await tab.press('Enter');
  await see(
    'a command that Tab completed',
    (lines) => lines.some((each) => /^ID +HOSTNAME/.test(each)) && prompt(lines),
  );

  await line('echo 안녕 > note.txt; cat note.txt');
  await see('Hangul', (lines) => lines.includes('안녕') && prompt(lines));

  await line('nano note.txt');
  const editor = '.browser_editor :is(.view-lines, .cm-content)';
  await until('the editor opens', () =>
    tab.evaluate<boolean>(`document.querySelector('${editor}')?.textContent.includes('안녕') ?? false`),
  );
  await tab.click(editor);
  await tab.type('edited ');
  await tab.press('s', true);
  await tab.click(terminal);
  await line('clear; grep -c edited note.txt');
  await see('the editor', (lines) => lines.includes('1') && prompt(lines));

  // The browser saves a lab's script some time after its last input.
  await until('the lab is saved', async () =>
    (await tab.evaluate<string>(`(${String(storedKeys)})()`)).includes('grep -c edited note.txt\r'),
  );
  await tab.goTo(address);
  // The first prompt appears while the replay has only begun, and before its notice covers the terminal.
  await see('a prompt after a reload', (lines) => lines.includes('1') && prompt(lines));
  await until('the terminal is free', () => tab.evaluate<boolean>(open));
  await tab.click(terminal);
  await line('clear; grep -c edited note.txt');
  await see('a lab that is found again', (lines) => lines.includes('1') && prompt(lines));
}
