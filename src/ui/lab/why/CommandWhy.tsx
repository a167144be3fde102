import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { commandSubject } from './command-trouble.ts';
import { WhyButton } from './WhyButton.tsx';
import * as css from './why.module.css';

/** Offers Why? above a terminal whose last command failed or hangs, unless a diagram offers it. */
export function CommandWhy({ host, t }: { host: string; t: Messages }): JSX.Element | null {
  const { why, lastCommands, drawn, diagrams } = useLab();
  const command = why.isOffered.value && diagrams.viewers.value === 0 && lastCommands.on(host);
  const subject = command && commandSubject(command, drawn.view);
  if (!subject) return null;
  return (
    <span class={css.commandWhy} data-control="why">
      <span class="hide-s">{t.why[subject.trouble]}</span> <WhyButton {...subject} />
    </span>
  );
}
