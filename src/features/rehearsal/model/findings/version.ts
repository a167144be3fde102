import { faultsOf } from '../../../../lab/compose-files.ts';
import type { Edit } from '../fixes/edit.ts';
import { joined, shellWord, type Context, type Draft } from './context.ts';

/* Docker refuses stack files whose versions differ, and keys that are newer than their file's version. */

/** The oldest version that has every key that a suggestion uses. */
export const sufficient = '3.8';

export const raiseVersion: Edit = { path: ['version'], update: () => sufficient, isForAllFiles: true };

export const raisedVersion = {
  ko: `파일의 version을 ${sufficient}로 올려요.`,
  en: `Raise the file's version to ${sufficient}.`,
};

const inVersion = (version: string, lines: string): string => `version: "${version}"\n${lines}`;

export const isOld = (version: string): boolean => /^3\.[0-7]$/.test(version);

/** Gives suggested lines a version with which they can be deployed beside the stack files, and raises it in fixes. */
export function withVersion({ lines, files }: Context, findings: readonly Draft[]): Draft[] {
  const own = lines.textOf(['version']);
  if (own === undefined || !/^\d+(\.\d+)?$/.test(own)) return [...findings];
  const needsNewer = ({ suggestion }: Draft): boolean =>
    isOld(own) &&
    suggestion?.lines !== undefined &&
    faultsOf(inVersion(own, suggestion.lines)).length > faultsOf(suggestion.lines).length;
  const tooNew = new Set(findings.filter(needsNewer));
  // With a suffix for the old file, -i works in the sed of macOS too.
  const raising = files.flatMap(({ name, text }) => {
    const line = text.split('\n').findIndex((each) => /^\ufeff?version\s*:/.test(each)) + 1;
    return line > 0
      ? [`sed -i.old '${line}s/${own}/${sufficient}/' ${shellWord(name)}    # these lines need a newer version`]
      : [];
  });
  return findings.map((finding): Draft => {
    const { suggestion, proposal } = finding;
    if (suggestion?.lines === undefined) return finding;
    const commands = [...(tooNew.size > 0 ? raising : []), ...(suggestion.commands ?? [])];
    const versioned = inVersion(tooNew.size > 0 ? sufficient : own, suggestion.lines);
    return {
      ...finding,
      suggestion: { lines: versioned, ...(commands.length > 0 ? { commands } : {}) },
      ...(proposal && tooNew.has(finding)
        ? { proposal: { summary: joined(proposal.summary, raisedVersion), edits: [...proposal.edits, raiseVersion] } }
        : {}),
    };
  });
}
