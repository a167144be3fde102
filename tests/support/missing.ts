/**
 * Reports that a program is missing, and what isn't tested as a result. Pass the returned text to `skip`.
 *
 * @throws Error in CI and in `npm run test:full`, which mustn't leave anything out
 */
export function missing(
  program: string,
  untested: string,
  remedy = 'On Debian, `.ci/install full` installs it.',
): string {
  const message = `${untested}, because ${program} is missing.`;
  if (process.env['CI'] || process.env['SWARMBOX_TEST_COMPLETE']) throw new Error(`Can't test ${message} ${remedy}`);
  console.warn(`Not tested here: ${message}`);
  return message;
}
