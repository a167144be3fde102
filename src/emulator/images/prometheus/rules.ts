import type { Group, Rule } from './config/rule-file.ts';
import { evaluate } from './promql/evaluate.ts';
import { QueryError } from './promql/tokens.ts';
import { keyOf, picked, unnamed, type Labels, type Sample } from './promql/values.ts';
import type { Storage } from './storage.ts';
import { expandTemplate } from './template.ts';

/** An alert whose expression holds. It fires when it has held as long as the rule's `for`. */
interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  state: 'pending' | 'firing';
  /** Seconds since 1970. */
  readonly since: number;
  value: number;
}

/** A rule with what came of it last time. */
export class LivingRule {
  readonly rule: Rule;
  readonly group: Group;
  alerts: ReadonlyMap<string, Alert> = new Map();
  error = '';
  at = 0;
  #series: ReadonlyMap<string, Labels> = new Map();
  readonly #externalLabels: Labels;

  constructor(group: Group, rule: Rule, externalLabels: Labels) {
    this.#externalLabels = externalLabels;
    this.group = group;
    this.rule = rule;
  }

  evaluate(storage: Storage, at: number): void {
    this.at = at;
    this.error = '';
    try {
      const value = evaluate(this.rule.tree, storage, at);
      const samples =
        value.is === 'vector' ? value.samples : value.is === 'scalar' ? [{ labels: {}, value: value.value }] : [];
      const written = this.rule.kind === 'alerting' ? this.#alerted(samples, at) : this.#recorded(samples);
      this.#series = storage.update(written, at, this.#series);
    } catch (error) {
      if (!(error instanceof QueryError)) throw error;
      this.error = error.message;
    }
  }

  #recorded(samples: readonly Sample[]): Sample[] {
    const { name, labels } = this.rule;
    return samples.map((sample) => ({ ...sample, labels: { ...sample.labels, ...labels, __name__: name } }));
  }

  #alerted(samples: readonly Sample[], at: number): Sample[] {
    const { name, wait, labels: own, annotations } = this.rule;
    this.alerts = new Map(
      samples.map(({ labels: of, value }) => {
        const fill = (texts: Labels): Labels =>
          Object.fromEntries(
            Object.entries(texts).map(([key, text]) => [
              key,
              expandTemplate(text, unnamed(of), this.#externalLabels, value),
            ]),
          );
        const labels = { alertname: name, ...unnamed(of), ...fill(own) };
        const known = this.alerts.get(keyOf(labels));
        const since = known?.since ?? at;
        const state = at - since >= wait ? 'firing' : 'pending';
        return [keyOf(labels), { labels, annotations: fill(annotations), state, since, value } as const];
      }),
    );
    return [...this.alerts.values()].map(({ labels, state }) => ({
      labels: { __name__: 'ALERTS', ...picked(labels, () => true), alertstate: state },
      value: 1,
    }));
  }
}
