import type { JSX } from 'preact';
import { diagnose } from '../../lessons/diagnose/diagnose.ts';
import type { FinishedCommand } from '../../lessons/diagnose/diagnosis.ts';
import { richText } from '../controls/RichText.tsx';
import { useLab } from '../lab/context.tsx';
import { checkText } from '../words/check-text.ts';
import type { Messages } from '../words/index.ts';

/** The tip that the terminal would give, for a deployment that was refused in a drill. */
export default function RefusalTip({ refusal }: { refusal: FinishedCommand; t: Messages }): JSX.Element | null {
  const { locale } = useLab();
  const tip = diagnose(refusal);
  return tip ? <small>{richText(checkText(tip.message, locale))}</small> : null;
}
