import { introducesFile, isPrinted } from './lead.ts';
import { readCommands, type Command } from './shell-block.ts';

/** A code block as a page has it, whether it was found in HTML or in Markdown. Whatever it lacks is empty. */
export interface BlockSource {
  readonly text: string;
  readonly language: string;
  readonly title: string;
  /** The paragraph before it, as plain text. */
  readonly lead: string;
  /** What the author wrote after `swarmbox` in a comment, or in `data-swarmbox`. */
  readonly options: string;
}

export const optionNames = ['skip', 'fails', 'host', 'file'] as const;

/** An option without a value is an empty string. */
export type BlockOptions = Partial<Record<(typeof optionNames)[number], string>>;

export interface BlockFile {
  /** As the page has it, so it may be relative. */
  readonly path: string;
  readonly content: string;
}

export interface BlockCommand extends Command {
  /** What the page has, if `text` had to be adapted to the lab. */
  readonly written?: string;
  /** The file that its sample shows. Saving that takes the place of running the command. */
  readonly file?: BlockFile;
  /** Its sample is the whole of the next code block. */
  readonly isSampleInNextBlock?: true;
}

/** A block that can be run, or else saved as a file. */
export interface Block {
  readonly commands: readonly BlockCommand[];
  readonly file?: BlockFile;
  readonly lead: string;
  readonly options: BlockOptions;
}

/** The text of a comment that holds options, which it captures. */
export const optionsComment = /^\s*swarmbox\b:?([^]*)/i;

export const readOptions = (text: string): BlockOptions =>
  Object.fromEntries(
    [...text.matchAll(/([\w-]+)(?:\s*[=:]\s*(?:(["'])(.*?)\2|([^\s,]*)))?/g)].map(([, name, , quoted, bare]) => [
      name!.toLowerCase(),
      quoted ?? bare ?? '',
    ]),
  );

export const shellLanguage = /^(?:(?:ba|z|power)?sh(?:ell)?(?:-?session|script)?|console|term(?:inal|\d)|cmd)$/;
export const noLanguage = /^(?:|te?xt|plain(?:text)?|none|output|default|fallback|no-?highlight)$/;
const fileName =
  /(?<![\w./~:-])[\w./~-]*(?:\.(?:ya?ml|json|co?nf|cfg|env|html|tmpl|xml|py|js|go|php|sql|txt|toml|ini|sh)|Dockerfile)(?![\w-]|\.\w)/g;
const stackFile = /^(?:version: *["']?\d|services:)/m;
/** A stack file and nothing else, even if one of its first comments looks like a command of root. */
const stackListing = /^(?:#(?! (?:cat|vim?|nano) ).*\n|\n)*(?:version|services):/;
/** A line that stands for lines that were left out. */
export const omission = /^\W*(?:\.\.\.|…)/m;

export const namesIn = (text: string): string[] => text.match(fileName) ?? [];
const editedBy = ({ text }: Command): string | undefined => /^(?:sudo )?(?:vim?|nano) +(\S+)$/.exec(text)?.[1];
const fileOf = (path: string, text: string): BlockFile => ({ path, content: `${dedented(text).trimEnd()}\n` });

/** A text without the indentation that all of its lines share. Web editors indent with non-breaking spaces. */
function dedented(text: string): string {
  const lines = text.split('\n').map((line) => line.replace(/^\s+/, (indent) => indent.replaceAll('\u00a0', ' ')));
  const margin = Math.min(...lines.map((line) => line.search(/\S/)).filter((indent) => indent >= 0));
  return lines.map((line) => line.slice(margin)).join('\n');
}

const asksToSave = (lead: string): boolean =>
  /\b(?:save|paste|put|create|write|contents?)\b|저장|작성|생성|만[들듭]/i.test(lead) && !/output|출력|결과/.test(lead);

/** Whether a name that the prose mentions can be that of a block. */
function fits(name: string, { text, language, lead }: BlockSource): boolean {
  if (name.endsWith('Dockerfile')) return /^\s*FROM /m.test(text);
  if (introducesFile(lead, name) && !/(?:compose|stack).*\.ya?ml$/.test(name) && /^\n*\S/.test(text)) return true;
  // Otherwise the block may be the output of a command that reads the file.
  if (!/\.ya?ml$/.test(name)) return asksToSave(lead);
  // Without its services, a Compose file is a fragment. So is indented YAML that belongs under some key.
  const isWhole = /^\S/.test(text) || (asksToSave(lead) && !/\b(?:add|under|below|section)\b|추가|아래에/i.test(lead));
  return stackFile.test(dedented(text)) || (/^ya?ml$/.test(language) && isWhole && !/compose|stack/.test(name));
}

/** The name that a block gives itself, or that the text around it does. */
function nameOf(source: BlockSource, later: readonly BlockSource[]): string | undefined {
  const { text, title, lead } = source;
  const [, comment = ''] = /^\s*(?:#|\/\/) *(?:\w+: )?(\S+) *\n/.exec(text) ?? [];
  const deployed = (): string[] =>
    stackFile.test(dedented(text)) ? namesIn(later.find((each) => /stack +deploy /.test(each.text))?.text ?? '') : [];
  return (
    namesIn(`${title} ${comment}`)[0] ??
    namesIn(lead).findLast((name) => fits(name, source)) ??
    deployed().find((name) => fits(name, source))
  );
}

/** Transcripts show a new file below `vi FILE` or `cat FILE`. */
function withFile(command: Command, earlier: string): BlockCommand {
  const [, shown = ''] = /^cat +([^\s/]\S*)$/.exec(command.text) ?? [];
  const path = editedBy(command) ?? namesIn(shown).find((name) => !earlier.includes(name));
  const text = command.sample.join('\n');
  return path && text && !omission.test(text) ? { ...command, file: fileOf(path, text) } : command;
}

/** The paragraph before a block says that it shows output. */
const announcesOutput = /output|\b(?:see|like|get|shows?|prints?)\b|출력|결과|같이/i;

/** Notion marks blocks as `jsx` by default, and `docker` really means a Dockerfile. Neither language begins like this. */
const beginsWithDocker = /^(?:#.*\n|\s)*(?:\S*\$ |\S+(?: \S+\])?# )?(?:sudo )?docker [a-z]/;

function commandsIn(source: BlockSource): Command[] {
  const { text, language, lead } = source;
  const isListing = stackListing.test(dedented(text)) || (/^\s*#!/.test(text) && nameOf(source, []) !== undefined);
  const isShell = shellLanguage.test(language);
  const isMislabeled = /^(?:jsx|docker)$/.test(language) && beginsWithDocker.test(text);
  if (isListing || !(isShell || noLanguage.test(language) || isMislabeled)) return [];
  return readCommands(text, isShell && !/(?:output|출력|결과)\W*$/i.test(lead));
}

/** Why a code block gets no button. */
export type NoButton =
  | 'skipped'
  /** It's the output of the command before it. */
  | 'sample'
  /** It only opens an editor for the file in the next block. */
  | 'editor'
  /** It leaves lines out. */
  | 'shortened'
  /** It's to be added to an earlier file. */
  | 'addition'
  /** It has neither commands nor a file name that fits. */
  | 'unknown';

const blockIn = (read: Block | NoButton | undefined): Block | undefined =>
  typeof read === 'object' ? read : undefined;

/** What each code block of a page is for; undefined for those that get no button. */
export const readBlocks = (sources: readonly BlockSource[]): (Block | undefined)[] =>
  classifyBlocks(sources).map(blockIn);

export function classifyBlocks(sources: readonly BlockSource[]): (Block | NoButton)[] {
  const blocks: (Block | NoButton)[] = [];
  /** The commands and the names of files so far. */
  let earlier = '';
  for (const [i, given] of sources.entries()) {
    const source = { ...given, language: given.language.toLowerCase() };
    const { text, language, lead } = source;
    const options = readOptions(source.options);
    const before = blockIn(blocks.at(-1));
    const last = before?.commands.at(-1);
    const found = options.file ? [] : commandsIn(source);
    const isSample = last?.sample.length === 0 && source.options === '' && isPrinted(found, source, last);
    const commands: BlockCommand[] = [];
    for (const command of isSample ? [] : found) {
      commands.push(withFile(command, earlier));
      earlier += `${command.text}\n`;
    }
    if (options.skip !== undefined || commands.length > 0) {
      blocks.push(options.skip === undefined ? { commands, lead, options } : 'skipped');
      continue;
    }

    // The block may belong to the last command before it, as the file that it edits or as its output.
    const replaceLast = (...instead: BlockCommand[]): void => {
      const rest = [...before!.commands.slice(0, -1), ...instead];
      blocks[i - 1] = rest.length > 0 ? { ...before!, commands: rest } : 'editor';
    };
    const edited = last && !last.file && editedBy(last);
    const isShortened = omission.test(text);
    const name = !isShortened && !isSample && (edited || nameOf(source, sources.slice(i + 1)));
    // Saving something to add would replace the longer file that it belongs in.
    const isAddition =
      /\badd\b|추가/i.test(lead) &&
      blocks
        .flatMap((each) => blockIn(each)?.file ?? [])
        .some(({ path, content }) => path === name && content.length > fileOf(path, text).content.length);
    const path = options.file || (!isAddition && name);
    const isOutput =
      [shellLanguage, noLanguage].some((each) => each.test(language)) && (!lead || announcesOutput.test(lead));
    if (path) {
      if (edited) replaceLast();
      earlier += `${path}\n`;
      blocks.push({ commands, lead, options, file: fileOf(path, text) });
    } else if ((isSample || isOutput) && last?.sample.length === 0) {
      replaceLast({ ...last, sample: text.split('\n'), sampleLine: 0, isSampleInNextBlock: true });
      blocks.push('sample');
    } else blocks.push(isShortened ? 'shortened' : isAddition ? 'addition' : 'unknown');
  }
  return blocks;
}
