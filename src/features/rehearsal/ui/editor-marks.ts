import { RangeSet, StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, gutter, GutterMarker, type DecorationSet } from '@codemirror/view';
import type { LineMark, ListedFinding } from './state/findings.ts';
import * as css from './parts.module.css';

/* Shows a report in the editor: pins in a gutter, a bar beside changed lines, and the selected finding's line. */

class PinMarker extends GutterMarker {
  readonly findings: readonly ListedFinding[];
  readonly #title: string;

  constructor(findings: readonly ListedFinding[], title: string) {
    super();
    this.findings = findings;
    this.#title = title;
  }

  override toDOM(): Node {
    const { finding, number } = this.findings[0]!;
    const pin = document.createElement('span');
    pin.className =
      number === undefined ? css.riskMark : `${css.number} ${finding.severity === 'warning' ? css.warning : ''}`;
    pin.textContent = String(number ?? '');
    pin.title = this.#title;
    return pin;
  }
}

interface Shown {
  readonly marks: readonly LineMark[];
  readonly titleOf: (listed: ListedFinding) => string;
}

export const setMarks = StateEffect.define<Shown>();
/** Selects the finding with an index, or none. */
export const setSelected = StateEffect.define<number | undefined>();

/** The marks move with the text while it's edited. */
const field = StateField.define<{ pins: RangeSet<PinMarker>; bars: DecorationSet; selected?: number | undefined }>({
  create: () => ({ pins: RangeSet.of<PinMarker>([]), bars: Decoration.none }),
  update: (value, { state: { doc }, changes, effects }) => {
    let next = { ...value, pins: value.pins.map(changes), bars: value.bars.map(changes) };
    for (const effect of effects) {
      if (effect.is(setSelected)) next = { ...next, selected: effect.value };
      if (!effect.is(setMarks)) continue;
      const { marks, titleOf } = effect.value;
      const placed = marks
        .filter(({ line }) => line <= doc.lines)
        .map((mark) => ({ ...mark, at: doc.line(mark.line).from }));
      const pins = placed.flatMap(({ findings, at }) =>
        findings.length > 0 ? new PinMarker(findings, findings.map(titleOf).join('\n\n')).range(at) : [],
      );
      const bars = placed.flatMap(({ isChanged, at }) =>
        isChanged ? Decoration.line({ class: 'cm-changed' }).range(at) : [],
      );
      next = { ...next, pins: RangeSet.of(pins), bars: Decoration.set(bars) };
    }
    return next;
  },
});

const selectedLine = EditorView.decorations.compute([field], (state) => {
  const { pins, selected } = state.field(field);
  for (const pin = pins.iter(); pin.value; pin.next())
    if (pin.value.findings.some(({ index }) => index === selected))
      return Decoration.set(Decoration.line({ class: 'cm-selected' }).range(state.doc.lineAt(pin.from).from));
  return Decoration.none;
});

/** @param onSelect gets the index of the finding whose pin was clicked. Further clicks go through the line's other findings. */
export const reportMarks = (onSelect: (index: number) => void): Extension => [
  field,
  selectedLine,
  EditorView.decorations.from(field, ({ bars }) => bars),
  gutter({
    class: 'cm-pins',
    markers: ({ state }) => state.field(field).pins,
    domEventHandlers: {
      click: ({ state }, { from }) => {
        const { pins, selected } = state.field(field);
        pins.between(from, from, (_from, _to, { findings }) => {
          const position = findings.findIndex(({ index }) => index === selected);
          onSelect(findings[(position + 1) % findings.length]!.index);
        });
        return true;
      },
    },
  }),
];
