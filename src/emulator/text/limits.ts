/*
 * A program that meets a limit of the emulator says so in its output, its log or its response, because people read those,
 * and nothing else gets through a pipe or a connection. This is the only place that reads such sentences back.
 */

const phrases = {
  /** It has refused, or cannot go on. */
  refused: /not emulated(?! by Swarmbox(, so| and has no effect|: it acts))|Swarmbox has no .* cannot run here/,
  /** It goes on, but answers some requests differently from the real one. */
  differs: /not emulated by Swarmbox, so |Swarmbox has no .* a stand-in answers/,
  /** It has written a line about the emulation, which says nothing about the program's own work. */
  remark: /^Swarmbox /m,
  /** Any of these, any other stand-in, or a crash of the emulator. */
  any: /Swarmbox|not emulated|: internal error: /,
} as const;

/** Whether an emulated program reports a kind of limit in a text. */
export const reportsLimit = (text: string, kind: keyof typeof phrases): boolean => phrases[kind].test(text);

const shortfalls = {
  none: 'is not emulated by Swarmbox and has no effect',
  unenforced: "is shown in the container, but Swarmbox doesn't enforce it",
} as const;

/** The line that `docker` prints for a flag, or a key of a Compose file, that does less than the real one. */
export const settingWarning = (name: string, effect: keyof typeof shortfalls): string =>
  `WARNING: ${name} ${shortfalls[effect]}\n`;

/** A command's output without the warnings about a file's keys, which a failure is hardly ever due to. */
export const withoutKeyWarnings = (text: string): string =>
  text.replace(/^WARNING: (services|networks)\.\S+ .*Swarmbox.*\r?\n/gm, '');

/** A command's output as the real `docker` would print it. */
export const withoutSettingWarnings = (text: string): string =>
  withoutKeyWarnings(text).replace(/^WARNING: --\S+ .*Swarmbox.*\r?\n/gm, '');
