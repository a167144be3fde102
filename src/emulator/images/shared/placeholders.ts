/* Copies of people's swarms and rehearsals put a placeholder where they were not given a value or a secret. */

export const isPlaceholder = (text: string): boolean => /^left-out(-\d+)?$/.test(text);

/** The content of a configuration file, which counts as empty if it is a secret that was left out. */
export const withoutPlaceholder = (content: string): string => (isPlaceholder(content) ? '' : content);
