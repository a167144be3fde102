/**
 * Reports that a program is missing, and what isn't tested as a result. Pass the returned text to `skip`.
 *
 * @throws Error in CI, which installs all programs
 */
export function missing(program: string, untested: string): string {
  const message = `${untested}, because ${program} is missing.`;
  if (process.env['CI']) throw new Error(`Can't test ${message}`);
  console.warn(`Not tested here: ${message}`);
  return message;
}
