/** Stands for a backtick inside code, as in Traefik's rules. */
const innerBacktick = '\ue000';

/** Marks a name or other code for a picture's text. */
export const code = (text: string): string => `\`${text.replaceAll('`', innerBacktick)}\``;

/** A picture's text in parts, of which every second one is code. */
export const partsOf = (text: string): string[] => text.split('`').map((part) => part.replaceAll(innerBacktick, '`'));
