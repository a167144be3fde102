import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { parse } from 'node-html-parser';
import { malformed } from '../../blocks/outcome.ts';
import type { DiskCache } from '../../course/files/disk-cache.ts';
import { readLabName } from '../../course/files/names.ts';
import type { Mistake } from '../../course/mistakes.ts';
import { proveJson, type JsonFinding, type JsonProof } from '../../course/prove/prove-json.ts';
import { attributes } from '../../embed/element/attributes.ts';
import { ownExercise } from '../../embed/element/exercise.ts';
import { isPosterOf } from '../../embed/frame/poster.ts';
import { nearest } from '../../text/nearest.ts';
import { decodeText, EncodingError } from '../../text/text-file.ts';
import { incidentFolder } from '../../ui/embedded/frame-page.ts';
import { textLimit } from '../../ui/embedded/messages.ts';
import { isElsewhere, type Found } from './exercise-src.ts';
import type { Findings } from './own-lessons.ts';
import type { PageLab } from './page-labs.ts';

/* Finds what is wrong with the labs on a page, which would otherwise only show to its readers. */

const known = [...attributes, 'blocks', 'swarm', 'lang'];
const anyElement =
  /^(?:id|class(?:name)?|style|title|role|slot|part|hidden|inert|dir|translate|tabindex|key|ref|markdown|item\w+|on.*|.*[-:@].*)$/i;
const values: Readonly<Record<string, readonly string[]>> = {
  text: ['full'],
  view: ['split', 'terminal', 'map'],
  theme: ['light', 'dark'],
  start: ['visible'],
};

/** What the labs of a site can refer to. */
export interface LabContext {
  /** Those of the site's copy, by their paths below `embed/v1/`. */
  readonly files: ReadonlyMap<string, () => Buffer>;
  /** The IDs of lab files that aren't among them, because no page names them. */
  readonly unusedLabs?: readonly string[];
  /** Whether a lesson has no files because of its own mistakes, which are reported at their place. */
  readonly isBroken: (lesson: string) => boolean;
  /** The file that a `src` on this site leads to, or why it leads to none. Undefined if that can't be told. */
  readonly find: (src: string) => Found | undefined;
  readonly cache?: DiskCache<JsonProof> | undefined;
}

function suggestion(name: string, names: readonly string[]): string {
  const meant = nearest(name, names, { loose: true });
  return meant === undefined ? '' : ` Did you mean "${meant}"?`;
}

function* attributeMistakes({ attributes: given, isUnclosed }: PageLab): Generator<string> {
  if (isUnclosed) yield 'This <swarm-lab> has no end tag, so it hides the rest of the page.';
  for (const [name, value] of Object.entries(given))
    if (!known.includes(name) && !anyElement.test(name))
      yield `<swarm-lab> has no attribute "${name}".${suggestion(name, known)}`;
    else if (value && values[name]?.includes(value) === false)
      yield `${name}="${value}" should be ${values[name].join(' or ')}.`;
  const { remember, height } = given;
  if (height && !/^\s*auto\s*$/i.test(height) && !(Number(height) > 0))
    yield `height="${height}" should be auto, or a number of pixels without a unit.`;
  if (/^(?:false|no|off|0)$/i.test(remember ?? ''))
    yield `remember="${remember}" still remembers. To turn that off, remove the attribute.`;
}

/** For an attribute that names a lab by its file. */
function nameInstead(path: string): string {
  const id = readLabName(basename(path))?.id ?? basename(path).replace(/^_|(?:\.lab)?\.mdx?$/g, '');
  return `Name a lab without its folder and extension: lesson="${id}" shows ${id}.lab.md.`;
}

function* lessonMistakes(
  { attributes: given }: PageLab,
  { files, isBroken, unusedLabs = [] }: LabContext,
): Generator<string> {
  const { incident, experiment, step } = given;
  const lesson = incident ? incidentFolder : (given['lesson'] ?? '');
  const folder = [lesson, experiment].filter(Boolean).join('/');
  const frame = files.get(`en/${folder}/index.html`) ?? files.get(`ko/${folder}/index.html`);
  if (/\/|\.(?:lab|mdx?)$/.test(lesson)) yield nameInstead(lesson.replace(/\.lab$/, ''));
  else if (!frame && !isBroken(lesson)) {
    const folders = [...files.keys()].flatMap((file) => /^(?:en|ko)\/(.+)\/index\.html$/.exec(file)?.[1] ?? []);
    const where = experiment || incident ? '' : ` there's no ${lesson}.lab.md, and`;
    yield `"${folder}" doesn't exist:${where} the options "course" and "lessons" don't include it.${suggestion(folder, [...unusedLabs, ...folders])}`;
  } else if (frame && step && !incident && !experiment) {
    const posters = parse(frame().toString()).querySelectorAll('[data-poster]');
    const steps = posters.map((poster) => poster.getAttribute('data-poster'));
    if (!posters.some((poster) => isPosterOf(poster, step)))
      yield `"${lesson}" has no step "${step}". Its steps are ${steps.join(', ')}.`;
  }
}

/** An exercise's JSON, and where a line of it is. */
interface Source {
  readonly json: string;
  readonly placeOf: (line: number) => Omit<Mistake, 'message'>;
  /** Whether it's made of attributes such as `hosts` and `run`. */
  readonly isImplied?: boolean;
}

/** A lab's own exercise, chosen as the element does, or why it has none. Undefined if it can't be told from here. */
async function exerciseOf(lab: PageLab, { find }: LabContext): Promise<Source | string | undefined> {
  const { file, line, json, attributes: given } = lab;
  const { exercise, src } = given;
  if (exercise) return { json: exercise, placeOf: () => ({ file, line }) };
  if (json?.text) return { json: json.text, placeOf: (within) => ({ file, line: json.line + within - 1 }) };
  if (src) {
    if (/\.mdx?$/i.test(src)) return `src is only for JSON. ${nameInstead(src)}`;
    const found = isElsewhere(src) ? undefined : find(src);
    if (!found || 'problem' in found) return found?.problem;
    const text = decodeText(readFileSync(found.path));
    if (text === undefined) return `${src}: ${new EncodingError().message}`;
    return { json: text, placeOf: (within) => ({ file: relative('', found.path), line: within }) };
  }
  const element = { getAttribute: (name: string) => given[name] ?? null, querySelector: () => null };
  return ownExercise(element as unknown as HTMLElement).then(
    (implied) => ({ json: implied!, placeOf: () => ({ file, line }), isImplied: true }),
    (error: unknown) => `The attribute "files" or "hosts" isn't valid JSON: ${(error as Error).message}`,
  );
}

async function proofOf(json: string, { cache }: LabContext): Promise<JsonProof> {
  const name = createHash('sha256').update(json).digest('hex');
  const cached = cache?.read(name, '');
  const proof = cached ?? (await proveJson(json));
  if (!cached) cache?.write(name, '', proof);
  return proof;
}

/** Checks a lab's element, and proves its exercise if it has one of its own. */
export async function checkLab(lab: PageLab, context: LabContext): Promise<Findings> {
  const { file, line, tag, lacksScript } = lab;
  if (tag !== 'swarm-lab')
    return { mistakes: [{ file, line, message: `Write <swarm-lab> in place of <${tag}>.` }], warnings: [] };
  const { mistakes, warnings } = await checkContent(lab, context);
  // A bundle of the site's own may load it.
  const message = "This page doesn't load embed.js, so the lab won't appear unless another script does that.";
  return { mistakes, warnings: lacksScript ? [{ file, line, message }, ...warnings] : warnings };
}

async function checkContent(lab: PageLab, context: LabContext): Promise<Findings> {
  const { file, line, attributes: given } = lab;
  const here = (message: string): Mistake => ({ file, line, message });
  if (lab.isComputed)
    return { mistakes: [], warnings: [here('A template fills in this lab, so prove the built page instead.')] };
  if (lab.blankLine !== undefined) {
    const message = "Remove this blank line. In Markdown it ends the HTML, which breaks the lab's JSON.";
    return { mistakes: [{ file, line: lab.blankLine, message }], warnings: [] };
  }
  if (lab.hasScriptInMdx)
    return {
      mistakes: [here("MDX can't hold this script. Save the JSON as a file, and name it in src.")],
      warnings: [],
    };
  const isLesson = Boolean(given['lesson'] || given['incident'] || given['experiment']);
  const mistakes = [...attributeMistakes(lab), ...(isLesson ? lessonMistakes(lab, context) : [])].map(here);
  const source = isLesson || 'blocks' in given ? undefined : await exerciseOf(lab, context);
  if (typeof source !== 'object') return { mistakes: [...mistakes, ...(source ? [here(source)] : [])], warnings: [] };
  if (source.json.length > textLimit)
    return { mistakes: [...mistakes, here(`An exercise can't be longer than ${textLimit / 1024} KB.`)], warnings: [] };

  const proof = await proofOf(source.json, context);
  const { step } = given;
  // A script may give an empty element its exercise later.
  if (step && !source.isImplied && proof.steps?.includes(step) === false)
    mistakes.push(here(`This exercise has no step "${step}". Its steps are ${proof.steps.join(', ')}.`));
  // Readers watch the commands of `run`, which may be meant to fail or to go on.
  const mayBeMeant = ({ message }: JsonFinding): boolean =>
    source.isImplied === true && proof.steps !== undefined && message.startsWith('run[') && !malformed.test(message);
  const placed = ({ line: within, message }: JsonFinding): Mistake => ({ ...source.placeOf(within), message });
  return {
    mistakes: [...mistakes, ...proof.mistakes.filter((each) => !mayBeMeant(each)).map(placed)],
    warnings: [...proof.warnings, ...proof.mistakes.filter(mayBeMeant)].map(placed),
  };
}
