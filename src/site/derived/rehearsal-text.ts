import type { Cure, Finding } from '../../rehearsal/index.ts';
import type { Result, Task } from '../../rehearsal/worker.ts';
import { fill, type Locale } from '../words/index.ts';
import { rehearsalWords, type RehearsalWords } from '../words/sections.ts';
import { fenceFor } from './markdown.ts';
import { outlineOf, type Entry } from './rehearsal-outline.ts';

const block = (text: string): string => `${fenceFor(text)}\n${text.trimEnd()}\n${fenceFor(text)}`;

const indented = (text: string): string => text.replace(/^(?=.)/gm, '   ');

const list = (entries: readonly Entry[], indent = ''): string =>
  entries
    .map(({ name, text, entries: inner = [] }) => {
      const words = [name !== undefined && `**${name}**`, text].filter(Boolean).join(' ');
      return `${indent}- ${words}${inner.length > 0 ? `\n${list(inner, `${indent}  `)}` : ''}`;
    })
    .join('\n');

function helpText({ lines, commands = [] }: Cure, w: RehearsalWords): string[] {
  const all = [lines, ...commands].filter((text) => text !== undefined);
  return [`${w.helps}:`, ...all.map(block), ...(lines?.includes('test: COMMAND') ? [w.command] : [])];
}

/** The report of a rehearsal as Markdown, in the order of the page. */
export function rehearsalText({ task, result }: { task: Task; result: Result }, locale: Locale): string {
  const w = rehearsalWords[locale];
  const { rehearsal, cure } = result;
  const { refusal, findings, assumptions, untried } = rehearsal;
  const findingText = ({ place, excerpt, what, cure: help }: Finding): string => {
    const line = place && fill(w.line, { n: place.line }) + (excerpt === undefined ? '' : `: \`${excerpt}\``);
    const parts = [line, what[locale], ...(help ? helpText(help, w) : [])].filter((part) => part !== undefined);
    return `1. ${indented(parts.join('\n\n')).trimStart()}`;
  };
  const titled = (weight: Finding['weight'], title: string): string[] => {
    const found = findings.filter((each) => each.weight === weight);
    return found.length > 0 ? [`## ${fill(title, { n: found.length })}`, ...found.map(findingText)] : [];
  };
  const granted = [...assumptions, ...untried].map((text) => ({ text: text[locale] }));
  return `${[
    `# ${fill(w.labName, { name: task.name })}`,
    ...(refusal === undefined ? [] : [`## ${w.refused}`, block(refusal)]),
    ...titled('serious', w.serious),
    ...titled('note', w.notes),
    ...(cure.lines === undefined || findings.length < 2
      ? []
      : [`## ${w.allCures}`, w.allCuresWhat, ...helpText(cure, w)]),
    ...outlineOf(rehearsal, w).flatMap(({ title, paragraphs, entries }) => [
      `## ${title}`,
      ...paragraphs,
      ...(entries.length > 0 ? [list(entries)] : []),
    ]),
    ...(granted.length > 0 ? [`## ${w.granted}`, list(granted)] : []),
    ...(rehearsal.valuesHidden ? [w.valuesHidden] : []),
  ].join('\n\n')}\n`;
}
