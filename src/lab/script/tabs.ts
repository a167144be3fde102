/** The ID of the terminal that a page opens on a host. */
export const terminalOf = (host: string): string => `tab:${host}`;

export const hostOf = (terminal: string): string => terminal.replace(/^tab:/, '');

/** The keys that enter a text in a terminal. Pasting keeps a tab character from completing a word. */
export const keysFor = (text: string): string => (text.includes('\t') ? `\x1b[200~${text}\x1b[201~` : text);
