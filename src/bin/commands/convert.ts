import { join } from 'node:path';
import { choiceOf, fail, readOptions } from '../../cli/options.ts';
import { convert, type Change, type Options } from '../../convert/index.ts';
import { languages } from '../../i18n/text.ts';
import { shellWord } from '../../shell/shell-word.ts';
import { terminalText } from '../../text/escape.ts';
import { diskFolder, isFree, writeFiles } from '../shared/disk-folder.ts';

const usage = `usage: swarmbox convert [OPTIONS] FOLDER --out FOLDER
  Converts a Compose project to a stack, and lists every change. See docs/guides/converting.md.
  --out FOLDER         a new or empty folder for stack.yml, DEPLOY.md and the files that they need
  -f, --file FILE      a Compose file in the project, instead of those that Compose would find
  --env-file FILE      a file in the project with variables, instead of .env
  --profile NAME       a profile to activate
  --name NAME          the stack's name (default: the project's)
  --registry PREFIX    where to push the images that you build, such as ghcr.io/team
  --choose ID=CHOICE   make one of the decisions in the list
  --language LANGUAGE  en (default) or ko, for the list and DEPLOY.md
  --json               print the result as JSON
  Exit status: 0 if the stack is ready, 1 if a decision is open, 2 for a wrong option or an unreadable project.`;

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
    json: { type: 'boolean', default: false },
  },
});
const [project] = positionals;
const { out } = values;
if (project === undefined || positionals.length > 1 || !out) fail(usage);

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
  variables: process.env as Record<string, string>,
  choices: Object.fromEntries(choices),
  language,
  ...(values.name !== undefined && { name: values.name }),
  ...(values.registry !== undefined && { registry: values.registry.replace(/\/+$/, '') }),
};

function entry({ service, place, what, why, lesson, decision }: Change): string[] {
  const lines = [
    `${service === undefined ? '' : `${service}: `}${what[language]}`,
    `  ${why[language]}`,
    ...(decision?.choices ?? []).map(
      ({ id, text }) =>
        `  ${id === decision?.chosen ? '(*)' : '( )'} --choose ${shellWord(`${decision?.id}=${id}`)}  ${text[language]}`,
    ),
    `  ${place.file}${place.line ? `:${place.line}` : ''} · lesson ${lesson}`,
  ];
  return lines.map((line) => `  ${line}`);
}

try {
  if (!isFree(out))
    stop(`${out} already exists, and nothing in it will be overwritten. Give --out a new or empty folder.`);
  const converted = convert(folder, options);
  const result = converted.ok ? converted : stop(converted.message[language]);
  const { changes, open, name } = result;
  const known = changes.flatMap(({ decision }) => decision?.id ?? []);
  for (const [id] of choices)
    if (!known.includes(id)) stop(`There's no decision "${id}". This project has: ${known.join(', ') || 'none'}`);
  writeFiles(out, result.files);

  // The terminal shows the end of the output, so what is left to do comes last.
  const lines = [
    'Changes',
    ...changes.slice(open.length).flatMap(entry),
    ...(open.length > 0 ? ['', 'Only you can decide', ...changes.slice(0, open.length).flatMap(entry)] : []),
    '',
    open.length > 0
      ? `Not ready: Docker refuses the draft in ${out} while a decision is open. Remove it, and convert again with --choose.`
      : `The stack ${name} is ready. Follow ${join(out, 'DEPLOY.md')}.`,
  ];
  const json = { name, files: result.files.map(({ path }) => path), open: open.map(({ id }) => id), changes };
  process.stdout.write(`${values.json ? JSON.stringify(json, null, 2) : lines.map(terminalText).join('\n')}\n`);
  if (open.length > 0) process.exitCode = 1;
} catch (error) {
  // Status 1, which Node would use, means that a decision is open.
  stop(
    error instanceof Error && 'path' in error
      ? error.message
      : `The conversion crashed: ${(error as Error).stack ?? ''}`,
  );
}
