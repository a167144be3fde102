/** A name that Docker accepts for a stack, made of another text, such as the name of a file. */
export const stackName = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^a-z\d_-]+/g, '-')
    .replace(/^[^a-z\d]+|-+$/g, '') || 'stack';
