import { expect, type Page } from '@playwright/test';
import type { Script } from '../../src/lab/index.ts';

/** Waits until the browser has stored the lab in which a command was typed. */
export const expectStored = (page: Page, command: string): Promise<void> =>
  expect.poll(() => page.evaluate(storedKeys)).toContain(`${command}\r`);

/** All that was typed into the labs that the browser has stored. */
export function storedKeys(): Promise<string> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open('swarmbox', 1);
    request.onerror = () => reject(new Error(request.error?.message));
    request.onsuccess = () => {
      const database = request.result;
      const labs = database.transaction('labs').objectStore('labs').getAll() as IDBRequest<Script[]>;
      labs.onsuccess = () => {
        database.close();
        const inputs = labs.result.flatMap(({ lines }) => lines.map(({ input }) => input));
        resolve(inputs.map((input) => (input.type === 'terminal.input' ? input.data : '')).join(''));
      };
    };
  });
}
