import { numberText, type Labels } from './promql/values.ts';

/* The labels and annotations of alerts are Go templates. Only actions that print a label or the value are emulated. */

const action = /\{\{.*?\}\}/gs;
const emulated = /^\{\{\s*(?:(\$labels|\.Labels|\$externalLabels|\.ExternalLabels)\.(\w+)|\$value|\.Value)\s*\}\}$/;

export const otherActionsIn = (template: string): string[] =>
  (template.match(action) ?? []).filter((each) => !emulated.test(each));

/** Fills in `{{ $labels.instance }}`, `{{ $externalLabels.region }}` and `{{ $value }}`. Other actions stay as they are. */
export const expandTemplate = (template: string, labels: Labels, external: Labels, value: number): string =>
  template.replace(action, (whole) => {
    const [found, source = '', name] = emulated.exec(whole) ?? [];
    if (found === undefined) return whole;
    return name === undefined ? numberText(value) : ((/external/i.test(source) ? external : labels)[name] ?? '');
  });
