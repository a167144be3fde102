import { useMemo } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { ScriptMoment } from '../../lab/index.ts';
import { labBefore, ownValuesInLab, prosePassage } from '../../sharing/private/index.ts';
import { useLab } from '../lab/context.tsx';
import { secretWords } from '../words/sections/secret.ts';
import { sharingWords } from '../words/sections/sharing.ts';
import { useUnconfirmed } from './confirmed-values.ts';
import { ValuesGate } from './ValuesGate.tsx';

interface Props {
  /** It's searched again whenever it's another object. */
  moment: ScriptMoment;
  /** Data that is shared with the lab, such as a test's results. */
  beside?: unknown;
  /** Whether the lab is of any use without its end. */
  canCut: boolean;
  children: (moment: ScriptMoment) => ComponentChildren;
}

/** The gate before a link to the page's lab. Leaving the values out ends the script before them: it's never rewritten. */
export function LabGate({ moment, beside, canCut, children }: Props): JSX.Element {
  const { locale, lesson } = useLab();
  const w = sharingWords[locale];
  const supplied = lesson?.lesson;
  const unconfirmed = useUnconfirmed();
  const { found, before } = useMemo(() => {
    const found = unconfirmed(ownValuesInLab(moment.script, supplied, [prosePassage(beside)]));
    return { found, before: canCut ? labBefore(moment.script, found) : undefined };
  }, [moment, supplied, beside, canCut, unconfirmed]);
  const isImported = found.some(({ source }) => source === 'swarm');
  const wayOut = isImported ? w.importAgain : before ? w.shareEarlier : secretWords[locale].doNotShare;
  return (
    <ValuesGate
      {...{ locale, found }}
      title={w.secrets}
      leaveOut={before && secretWords[locale].cut}
      advice={`${w.secretsText} ${wayOut}`}
    >
      {(leavesOut) => children(leavesOut ? before! : moment)}
    </ValuesGate>
  );
}
