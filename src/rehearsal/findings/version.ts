import { faultsOf } from '../../lab/compose-files.ts';
import { typed, type Context, type Draft } from './context.ts';

/* Docker refuses stack files whose versions differ, and keys that are newer than the version of their file. */

/** The oldest version with all keys that cures use. */
const sufficient = '3.8';

const inVersion = (version: string, lines: string): string => `version: "${version}"\n${lines}`;

/** Gives the lines of cures a version with which they can be deployed together with the stack files. */
export function withVersion({ lines, files }: Context, findings: readonly Draft[]): Draft[] {
  const own = lines.textOf(['version']);
  if (own === undefined || !/^\d+(\.\d+)?$/.test(own)) return [...findings];
  const isTooOld = findings.some(
    ({ cure }) =>
      cure?.lines !== undefined && faultsOf(inVersion(own, cure.lines)).length > faultsOf(cure.lines).length,
  );
  // With a suffix for the old file, -i works in the sed of macOS too.
  const raising = files.flatMap(({ name, text }) => {
    const line = text.split('\n').findIndex((each) => /^\ufeff?version\s*:/.test(each)) + 1;
    return isTooOld && line > 0
      ? [`sed -i.old '${line}s/${own}/${sufficient}/' ${typed(name)}    # these lines need a newer version`]
      : [];
  });
  return findings.map((finding) => {
    const { cure } = finding;
    if (cure?.lines === undefined) return finding;
    const commands = [...raising, ...(cure.commands ?? [])];
    const versioned = inVersion(isTooOld ? sufficient : own, cure.lines);
    return { ...finding, cure: { lines: versioned, ...(commands.length > 0 ? { commands } : {}) } };
  });
}
