import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { View } from '../../../lab/index.ts';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { DiagramFrame } from './DiagramFrame.tsx';
import { DiagramMenu } from './DiagramMenu.tsx';
import { LabCaption } from './LabCaption.tsx';
import { useDiagram } from './use-diagram.ts';

interface Props {
  /** Absent while the emulator starts. */
  view: View | undefined;
  t: Messages;
}

/** The lab's diagram, with its sentence and its menu. */
export function DiagramView({ view, t }: Props): JSX.Element {
  const { hosts, drawn, diagrams, lastCommands, why } = useLab();
  const element = useRef<HTMLDivElement>(null);
  const shown = useDiagram(element, view);
  const topic = [diagrams.step?.id, diagrams.subject.value, lastCommands.latest?.id];
  const locked = why.isOffered.value ? t.diagrams.locked : t.diagrams.lockedWithoutWhy;
  return (
    <DiagramFrame {...{ element, shown, view, hosts, topic }} palette={drawn.palette}>
      {shown && (
        <LabCaption shown={shown} t={t}>
          {shown.picture && (
            <DiagramMenu
              chosen={shown.name}
              onChoose={(name) => diagrams.choose(name)}
              locked={shown.withheld === 'cause' ? locked : undefined}
            />
          )}
        </LabCaption>
      )}
    </DiagramFrame>
  );
}
