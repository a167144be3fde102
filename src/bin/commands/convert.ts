import { join } from 'node:path';
import { choiceOf, fail, readOptions } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { uninterrupted } from '../../cli/uninterrupted.ts';
import { diskFolder } from '../../features/rehearsal/cli/disk-files.ts';
import { fileAtRisk, writeResult } from '../../features/rehearsal/cli/result-folder.ts';
import { compare } from '../../features/rehearsal/model/convert/compare/index.ts';
import { convert, isOpen, type Change, type Options } from '../../features/rehearsal/model/convert/index.ts';
import { listLines } from '../../features/rehearsal/model/convert/output/list.ts';
import { withoutLoaded } from '../../features/rehearsal/model/convert/output/variables-file.ts';
import { listWords as words } from '../../features/rehearsal/model/convert/words/list.ts';
import { languages, say, type Text } from '../../i18n/text.ts';
import { shellWord } from '../../shell/shell-word.ts';
import { nearest } from '../../text/nearest.ts';
import { terminalText } from '../../text/escape.ts';

const usage = `usage: swarmbox convert [OPTIONS] FOLDER --out FOLDER
  Converts a Compose project to a stack, and lists what needs your attention. See docs/guides/converting.md.
  --out FOLDER         a new folder for stack.yml, DEPLOY.md and their files, or an unchanged earlier result
  -f, --file FILE      a Compose file in the project, instead of those that Compose would find
  --env-file FILE      a file in the project with variables, instead of .env
  --profile NAME       a profile to activate
  --name NAME          the stack's name (default: the project's)
  --registry PREFIX    where to push the images that you build, such as ghcr.io/team
  --choose ID=CHOICE   make one of the decisions in the list
  --language LANGUAGE  en (default) or ko, for the list and DEPLOY.md
  --all                list the routine changes too
  --json               print the result as JSON
  Exit status: 0 if the stack is ready, 1 if a decision is open or the comparison fails,
  and 2 for a wrong option or an unreadable project.`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: {
    out: { type: 'string' },
    file: { type: 'string', short: 'f', multiple: true, default: [] },
    'env-file': { type: 'string', multiple: true, default: [] },
    profile: { type: 'string', multiple: true, default: [] },
    name: { type: 'string' },
    registry: { type: 'string' },
    choose: { type: 'string', multiple: true, default: [] },
    language: { type: 'string', default: 'en' },
    all: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
  },
});
const [project] = positionals;
const { out } = values;
if (project === undefined || positionals.length > 1)
  fail(`Name one folder: the one that has your Compose file.\n${usage}`);
if (!out) fail(`Add --out with a new folder for the result.\n${usage}`);

const stop = (message: string): never => fail(message.split('\n').map(terminalText).join('\n'));
const language = choiceOf('language', values.language, languages);
const folder = diskFolder(project);
if (folder.entry(folder.directory)?.kind !== 'directory')
  stop(`${project} isn't a folder. Name the folder that has your Compose file.`);

const choices = values.choose.map((each) => {
  const [, id, choice] = /^(.+)=([^=]+)$/.exec(each) ?? [];
  return id && choice ? ([id, choice] as const) : stop(`--choose takes ID=CHOICE, not ${JSON.stringify(each)}`);
});
const options: Options = {
  files: values.file,
  envFiles: values['env-file'],
  profiles: values.profile,
  variables: withoutLoaded(process.env as Record<string, string>),
  choices: Object.fromEntries(choices),
  language,
  out: diskFolder(out).directory,
  ...(values.name !== undefined && { name: values.name }),
  ...(values.registry !== undefined && { registry: values.registry }),
};

try {
  const atRisk = fileAtRisk(out);
  if (atRisk !== undefined)
    stop(
      `${atRisk} isn't an unchanged file of an earlier conversion, so nothing was written. Give --out a new folder.`,
    );
  const progress = new ProgressLine();
  progress.show('Converting');
  const converted = convert(folder, options);
  const result = converted.ok ? converted : stop(converted.message[language]);
  const { changes, open, name } = result;
  const known = [...new Set(changes.flatMap(({ decision }) => (decision ? [decision.groupId, decision.ownId] : [])))];
  for (const [id] of choices.filter(([each]) => !known.includes(each))) {
    const meant = nearest(id, known);
    const advice = /=.*,/.test(id)
      ? 'Pass one --choose for each decision.'
      : meant
        ? `Did you mean "${meant}"?`
        : `This project has: ${known.join(', ') || 'none'}`;
    stop(`There's no decision "${id}". ${advice}`);
  }
  progress.show('Running the project and the stack to compare them');
  const comparison = await compare(folder, options, result);
  progress.clear();
  await uninterrupted(() => writeResult(out, result.files));

  const isReady = open.length === 0 && comparison.verdict !== 'fault';
  const section = (title: Text, entries: readonly Change[]): string[] =>
    entries.length > 0 ? [title[language], ...listLines(entries, language), ''] : [];
  const decided = changes.filter((change) => !isOpen(change));
  const routine = decided.filter(({ needsAttention }) => !needsAttention);
  const lines = [
    ...section(words.open, changes.filter(isOpen)),
    ...section(
      words.attention,
      decided.filter(({ needsAttention }) => needsAttention),
    ),
    ...(values.all ? section(words.routine, routine) : [say(words.folded, { n: routine.length })[language], '']),
    comparison.summary[language],
  ];
  if (isReady)
    lines.push(
      say(words.ready, { name, file: join(out, 'DEPLOY.md') })[language],
      `  (cd ${shellWord(out)} && . ./variables.sh && npx --no -- swarmbox rehearse --name ${name} stack.yml)`,
    );
  if (open.length > 0)
    lines.push(
      say(words.notReady, { file: join(out, 'stack.yml'), names: open.map(({ id }) => id).join(', ') })[language],
    );
  const json = {
    name,
    files: result.files.map(({ path }) => path),
    open: open.map(({ id }) => id),
    changes,
    comparison,
  };
  process.stdout.write(`${values.json ? JSON.stringify(json, null, 2) : lines.map(terminalText).join('\n')}\n`);
  if (!isReady) process.exitCode = 1;
} catch (error) {
  // Status 1, which Node would use, means that a decision is open.
  stop(
    error instanceof Error && 'path' in error
      ? error.message
      : `The conversion crashed: ${(error as Error).stack ?? ''}`,
  );
}
