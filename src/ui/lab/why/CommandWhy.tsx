import type { JSX } from 'preact';
import { kindOf } from '../../../shell/command-kind.ts';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { isBusy } from '../terminal/notices/advice.ts';
import { troubleOf } from './command-trouble.ts';
import { WhyButton } from './WhyButton.tsx';

/** Offers Why? in the corner of a terminal whose last command failed or hangs. */
export function CommandWhy({ host, t }: { host: string; t: Messages }): JSX.Element | null {
  const { why, lastCommands, drawn } = useLab();
  const command = why.isOffered.value && lastCommands.on(host);
  if (!command) return null;
  // A command never reports its end if its host loses power.
  const isRunning = command.exit === undefined && isBusy(drawn.view, host);
  const trouble = troubleOf(command, isRunning ? drawn.view!.clock.now : command.at);
  if (!trouble) return null;
  return (
    <p class="command-why" data-control="why">
      {t.why[trouble]} <WhyButton question={{ about: 'command', id: command.id }} name={kindOf(command.text)} />
    </p>
  );
}
