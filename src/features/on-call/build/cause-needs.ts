import { neededBy } from '../../../course/taught/needs.ts';
import { isKey, skillOfKey, type Skill } from '../../../course/taught/skills.ts';
import { keysInFile, keysInListing, type StackKey } from '../../../course/taught/stack-keys.ts';
import type { Vocabulary } from '../../../course/taught/vocabulary.ts';
import type { Command } from '../../../lessons/model/schema.ts';
import { invocationsIn } from '../../../shell/invocations.ts';
import { AppFiles } from '../model/app-files.ts';
import type { App } from '../model/app.ts';
import type { Cause, CauseDetails } from '../model/cause.ts';
import { namesOf, workers, type Names } from '../model/names.ts';
import { commandOf } from '../model/setup.ts';

/** The keys that a cause brings into a stack file. Its repair may only delete a line, but the learner has to know which. */
function keysOfFault({ before, inject }: CauseDetails, app: App, names: Names, vocabulary: Vocabulary): Skill[] {
  const files = new AppFiles(app, names);
  const usual = keysInFile(files.texts.get('stack.yml')!);
  for (const edit of [...(before?.edits ?? []), ...(inject.edits ?? [])]) files.edit(edit);
  const broken = keysInFile(files.texts.get('stack.yml')!);
  const count = (keys: readonly StackKey[], path: string): number => keys.filter((key) => key.path === path).length;
  const commands = (inject.commands ?? []).flatMap((each) =>
    typeof each === 'string' || 'line' in each ? commandOf(each, names) : [],
  );
  return [
    ...broken.filter(({ path }) => count(broken, path) > count(usual, path)).map(skillOfKey),
    ...neededBy(commands, [], vocabulary).filter(isKey),
  ];
}

/** Where a learner would use the editor, a repair adds lines after a match with `sed 's|…|&\nLINES|'`. */
const keysOfRepair = ({ line }: Command): Skill[] =>
  invocationsIn(line)
    .flatMap(({ program, args }) => (program === 'sed' ? args : []))
    .flatMap((script) => keysInListing(script.split('&\\n')[1]?.slice(0, -1).replaceAll('\\n', '\n') ?? ''))
    .map(skillOfKey);

/** What each known repair of a cause needs, together with its diagnosis. */
export function needsOf(cause: Cause, app: App, vocabulary: Vocabulary): Skill[][] {
  const details = cause.details(app);
  const names = namesOf(app, workers[0]);
  const keys = keysOfFault(details, app, names, vocabulary);
  return details.repairs.map((repair) => {
    const commands = [...details.diagnosis.map(({ run }) => run), ...repair.commands].map((line) =>
      commandOf(line, names),
    );
    return [...keys, ...commands.flatMap(keysOfRepair), ...neededBy(commands, [], vocabulary)];
  });
}
