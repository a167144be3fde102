/**
 * What a command's requests have as `sentBy`. A typed command has the ID and terminal of its `command` message. An
 * `exec` input has no terminal, and its ID is its line's number in the script, counted from 1.
 */
export const commandKey = ({ id, terminal }: { readonly id: number; readonly terminal?: string }): string =>
  `${terminal === undefined ? 'exec' : 'typed'} ${id}`;
