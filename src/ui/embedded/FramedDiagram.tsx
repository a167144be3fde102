import type { JSX } from 'preact';
import { useLab } from '../lab/context.tsx';
import type { LoadDiagram } from '../lab/diagrams/diagram.ts';
import { DiagramView } from '../lab/diagrams/DiagramView.tsx';
import { loadPart } from './lab-parts.ts';

const load: LoadDiagram = async (name) =>
  (await loadPart<{ loadDiagram: LoadDiagram }>('diagrams.js', 'swarmboxDiagrams')).loadDiagram(name);

/** The diagram of a lab in a frame. */
export function FramedDiagram(): JSX.Element {
  const page = useLab();
  const { view } = page.drawn;
  return <DiagramView view={view && page.asShown(view)} load={load} t={page.t} />;
}
