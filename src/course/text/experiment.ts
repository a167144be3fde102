import type { ExperimentNode } from '../../lessons/model/document.ts';
import { components } from './components.ts';
import type { Component, MdxFile } from './mdx-file.ts';
import { plainText } from './plain-text.ts';
import { readLabel } from './questions.ts';
import { byId, Tags } from './tags.ts';

/** An `<Experiment>` in one language. */
export interface ExperimentText {
  readonly id: string;
  readonly tag: Component;
  readonly node: ExperimentNode;
  /** The tags inside it, by `choice ID`, `result ID` and `option CHOICE ID`. */
  readonly labels: ReadonlyMap<string, Component>;
}

export function readExperimentText(file: MdxFile, tag: Component): ExperimentText {
  const { id, title } = file.attributes(tag, components.Experiment);
  const tags = new Tags(file, tag);
  const labels = new Map<string, Component>();
  const noted = <T extends { readonly id: string }>(kind: string, at: Component, label: T): T => {
    labels.set(`${kind} ${label.id}`, at);
    return label;
  };
  const choices = byId(file, tags.take('Choice'), (choice) => {
    const inside = new Tags(file, choice);
    const { id } = file.attributes(choice, components.Choice);
    const options = byId(file, inside.take('Option'), (option) =>
      noted(`option ${id}`, option, readLabel(file, option)),
    );
    const text = plainText(file, inside.rest);
    if (text === '') file.report(choice, 'Write the name of the choice inside <Choice>, before any options.');
    return noted('choice', choice, { id, text, options: [...options.values()] });
  });
  const results = byId(file, tags.take('Result'), (result) => noted('result', result, readLabel(file, result)));
  const [answer] = tags.takeTexts('Answer');
  const question = plainText(file, tags.rest);
  if (question === '') file.report(tag, 'Write a question or a caption inside <Experiment>.');
  const named = { choices: [...choices.values()], results: [...results.values()] };
  return { id, tag, labels, node: { type: 'experiment', id, title, question, ...named, ...(answer && { answer }) } };
}
