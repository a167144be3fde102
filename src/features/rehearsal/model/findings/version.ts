import { faultsOf } from '../../../../lab/rules/compose-files.ts';
import type { Edit } from '../fixes/edit.ts';
import { joined, type Context, type Draft } from './context.ts';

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

/** Raises the version in a suggestion and its fix, if they use a key that the files' version lacks. */
export function withVersion({ lines }: Context, draft: Draft): Draft {
  const { suggestion, proposal } = draft;
  const own = lines.textOf(['version']);
  if (own === undefined || !/^\d+(\.\d+)?$/.test(own) || suggestion?.lines === undefined) return draft;
  const isTooNew = isOld(own) && faultsOf(inVersion(own, suggestion.lines)).length > faultsOf(suggestion.lines).length;
  const raised = proposal && {
    summary: joined(proposal.summary, raisedVersion),
    edits: [...proposal.edits, raiseVersion],
  };
  return {
    ...draft,
    suggestion: { ...suggestion, lines: inVersion(isTooNew ? sufficient : own, suggestion.lines) },
    ...(isTooNew && raised && { proposal: raised }),
  };
}
