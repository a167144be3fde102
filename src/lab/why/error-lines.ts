/* Programs share no log format, so an error is recognized by its level or, in a line without one, by its words. */

const longestMessage = 160;

const levelIn = (names: string): RegExp =>
  new RegExp(`\\b(${names.toUpperCase()})\\b|\\[(${names})\\]|(level|severity)"?[=:] ?"?(${names})\\b`);
const harmless = levelIn('trace|debug|dbg|info|inf|notice|note|log|warn|warning|wrn');
const severe = levelIn('err|error|crit|critical|alert|emerg|fatal|ftl|panic');
const complaint =
  /\b(\w*(error|exception):|(?<!\b(0|no) )failed\b(?![=:] ?0)|refused|denied|timed out|unable to|cannot|can't|could not|bad address|no such)/i;

const isError = (line: string): boolean => severe.test(line) || (!harmless.test(line) && complaint.test(line));

/** The lines of a program's output that report errors. */
export const errorLinesIn = (output: string): string[] => output.split('\n').filter(isError);

/** What an error line says, without its time, and without the other fields of a structured log. */
export function messageOf(line: string): string {
  const field = /\berr(?:or)?"?[=:]"((?:\\.|[^"\\])+)"/.exec(line)?.[1]?.replaceAll('\\"', '"');
  const message = (field ?? line).replace(/^\d{4}[-/]\d\d[-/]\d\d[T ]\S+ |^Error response from daemon: /, '').trim();
  if (message.length <= longestMessage) return message.replace(/\.$/, '');
  const start = message.slice(0, longestMessage);
  return start.includes('. ') ? start.slice(0, start.lastIndexOf('. ')) : `${start}…`;
}
