import { allNodes, type DocumentNode, type ExplainNode } from '../../lessons/model/document.ts';
import { components } from './components.ts';
import type { Component, MdxFile } from './mdx-file.ts';
import { plainText } from './plain-text.ts';
import { checkQuestion } from './questions.ts';
import { byId, Tags } from './tags.ts';

/** Reads an `<Explain>`, without its `<Again>` and the explanation that follows it. */
export function readExplain(file: MdxFile, tag: Component): ExplainNode {
  const { id, answer } = file.attributes(tag, components.Explain);
  const tags = new Tags(file, tag);
  const options = byId(file, tags.take('Option'), (option) => readOption(file, option));
  for (const why of tags.take('Why'))
    file.report(why, '<Explain> has no <Why>. Write the explanation after </Explain>.');
  for (const reply of tags.take('Reply')) file.report(reply, `<Reply> belongs ${components.Reply.place}.`);
  tags.take('Again', 1);
  const question = plainText(file, tags.rest);
  checkQuestion(file, { tag, question, options, answer: answer || undefined });
  return { type: 'explain', id, question, options: [...options.values()], answer, children: [] };
}

function readOption(file: MdxFile, tag: Component): ExplainNode['options'][number] {
  const { id } = file.attributes(tag, components.Option);
  const tags = new Tags(file, tag);
  const [reply] = tags.takeTexts('Reply');
  const text = plainText(file, tags.rest);
  if (text === '') file.report(tag, 'Write the answer inside <Option>, before its <Reply>.');
  if (reply === undefined) file.report(tag, 'Add a <Reply> to this <Option>, for those who choose it.');
  return { id, text, reply: reply ?? '' };
}

/** Whether a block gives the learner something to do. Before the goal is met, no question may hide that. */
export const isInstruction = (block: DocumentNode): boolean =>
  allNodes([block]).some(({ type }) => ['command', 'listing', 'prediction'].includes(type));

/** Gives each `<Explain>` the blocks after it as its explanation, up to the first one that `ends` accepts. */
export function withExplanations(
  blocks: readonly DocumentNode[],
  ends: (block: DocumentNode) => boolean = () => false,
): DocumentNode[] {
  const result: DocumentNode[] = [];
  for (const block of blocks.toReversed()) {
    if (typeof block !== 'string' && block.type === 'explain') {
      const end = result.findIndex(ends);
      result.unshift({ ...block, children: result.splice(0, end < 0 ? result.length : end) });
    } else result.unshift(block);
  }
  return result;
}
