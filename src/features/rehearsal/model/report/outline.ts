import { fill, type Language, type Values } from '../../../../i18n/text.ts';
import type { FieldChange, Finding, Place, Rehearsal, ServiceChange, Text } from '../types.ts';
import { costOf, worstFirst, type Cost } from './costs.ts';
import { notesOf, omissionsOf } from './notes.ts';
import { selectionOf, shortList, type Group } from './selection.ts';
import { reportWords, type ReportWords } from './words.ts';

/*
 * What a report says and in which order, for every format. All strings are plain text that may contain anything from the
 * user's files, so each format must escape them.
 */

export interface ReportOptions {
  /** English by default. */
  readonly language?: Language;
  /** Everything, instead of the few findings that matter most. */
  readonly all?: boolean;
  /** The paths to show for stack files, by their names. */
  readonly paths?: ReadonlyMap<string, string>;
}

export interface ServiceEntry {
  readonly service: string;
  /** As in a diff: `+`, `~` or `-`. `!` marks an error, and a space a service that stays as it is. */
  readonly sign: string;
  readonly text: string;
  readonly fields: readonly {
    readonly field: string;
    readonly difference: string;
    /** Empty unless the change restarts tasks. */
    readonly effect: string;
    readonly location: string;
  }[];
}

export interface ChangesSection {
  readonly title: string;
  readonly services: readonly ServiceEntry[];
  /** Docker's error, which may have several lines. */
  readonly refusal?: string;
}

/** A finding, together with those that differ from it only in the service. */
export interface FindingEntry {
  readonly finding: Finding;
  /** Such as `shop.yml:12`; empty if the finding has no line. */
  readonly location: string;
  readonly text: string;
  /** The other services, the reason for accepting it, and the fix. */
  readonly details: readonly string[];
  readonly commands: readonly string[];
}

export interface FindingsSection {
  readonly title: string;
  readonly entries: readonly FindingEntry[];
  /** Whether each finding is labeled with its severity. */
  readonly isRated: boolean;
}

export interface Table {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** What follows the verdict and the changes. A section without entries, rows or items is not shown. */
export type Section = FindingsSection | Table | { readonly title: string; readonly items: readonly string[] };

const signs: Readonly<Record<ServiceChange['change'], string>> = {
  made: '+',
  updated: '~',
  removed: '-',
  refused: '!',
  same: ' ',
  unreached: ' ',
  left: ' ',
};

/** If a risk applies to more further services than this, they are listed without their lines. */
const mostLocations = 2;

/** Puts the parts of a rehearsal into words. */
export class Outliner {
  readonly words: ReportWords;
  readonly #language: Language;
  readonly #paths: ReportOptions['paths'];
  readonly #all: boolean;

  constructor({ language = 'en', paths, all = false }: ReportOptions = {}) {
    this.words = reportWords[language];
    this.#language = language;
    this.#paths = paths;
    this.#all = all;
  }

  sections(rehearsal: Rehearsal): Section[] {
    const { words: w } = this;
    const { unknowns = [], assumptions, untried, changes } = rehearsal;
    const { shown, more, existing, general, accepted } = selectionOf(rehearsal);
    const title = changes.every(({ ran }) => ran === 0) ? w.found : w.caused;
    const items = (texts: readonly Text[]): string[] => texts.map((text) => text[this.#language]);
    const notes = [...omissionsOf(rehearsal), ...notesOf(rehearsal)];
    if (!this.#all) return [this.#findings(title, shown, true), { title: w.notes, items: items(notes) }];
    const located = unknowns.map(
      ({ place, what }) => (place ? `${this.#location(place)}: ` : '') + what[this.#language],
    );
    return [
      this.#findings(title, [...shown, ...more], true),
      { title: w.unknowns, items: located },
      this.#release(rehearsal),
      this.#findings(w.risks, existing),
      this.#findings(w.general, general),
      this.#findings(w.accepted, accepted),
      this.whatIf(rehearsal),
      { title: w.assumptions, items: items([...assumptions, ...untried]) },
    ];
  }

  /** The one section that is known before the longer trials have run. */
  changes({ name, changes, refusal }: Pick<Rehearsal, 'name' | 'changes' | 'refusal'>): ChangesSection {
    const isUntouched = refusal !== undefined && changes.every(({ change }) => change === 'unreached');
    return {
      title: this.#say(this.words.changes, { name }),
      services: (isUntouched ? [] : changes).map((each) => this.#service(each)),
      // The short report leaves it to the finding.
      ...(refusal === undefined || !this.#all ? {} : { refusal }),
    };
  }

  #say(template: string, values: Values): string {
    return fill(template, values, this.#language);
  }

  #location(place: Place | undefined): string {
    return place ? `${this.#paths?.get(place.file) ?? place.file}:${place.line}` : '';
  }

  #tasks({ change, replaced, ran, mayRestart = [], runsAgain }: ServiceChange): string | undefined {
    const { words: w } = this;
    if (runsAgain) return w.runsAgain;
    if (replaced > 0) return this.#say(w.restarts, { replaced, ran });
    if (mayRestart.length > 0) return this.#say(w.mayRestart, { keys: mayRestart.join(', ') });
    if (change === 'removed') return this.#say(w.stopped, { ran });
    return change === 'updated' && ran > 0 ? w.noRestart : undefined;
  }

  #service(entry: ServiceChange): ServiceEntry {
    const { service, change, fields, mayRestart, runsAgain } = entry;
    const { words: w } = this;
    // "No change" or "updated" would be misleading for these.
    const isOnlyAboutTasks = fields.length === 0 && (mayRestart !== undefined || runsAgain === true);
    return {
      service,
      sign: isOnlyAboutTasks ? '~' : signs[change],
      text: [isOnlyAboutTasks ? undefined : w.change[change], this.#tasks(entry)].filter(Boolean).join(', '),
      fields: fields.map((each) => ({
        field: each.field,
        difference: this.#difference(each),
        effect: each.restarts && entry.replaced > 0 ? w.restartsTasks : '',
        location: this.#location(each.place),
      })),
    };
  }

  #difference({ from, to, hidden }: FieldChange): string {
    const { difference } = this.words;
    if (hidden)
      return hidden.map(({ key = '', change }) => this.#say(difference[change], { what: key }).trim()).join(', ');
    // "2 added" would read as an increase.
    const isQuantity = /^\d[\w.]*$/.test(to ?? '');
    if (from === undefined) return this.#say(isQuantity ? difference.set : difference.added, { what: to ?? '' });
    if (to === undefined) return this.#say(difference.removed, { what: from });
    return `${from} → ${to.replace(/^[\w.-]+=(?=[^=])/, (key) => (from.startsWith(key) ? '' : key))}`;
  }

  #findings(title: string, groups: readonly Group[], isRated = false): FindingsSection {
    const { words: w } = this;
    const entries = groups.map((group): FindingEntry => {
      const [finding, ...others] = group;
      const { place, what, accepted, fix } = finding;
      const isBrief = finding.severity === 'risk' && others.length > mostLocations;
      const services = others
        .map(({ service, place: own }) => {
          if (service === undefined) return this.#location(own);
          return own && !isBrief ? `${service} (${this.#location(own)})` : service;
        })
        .join(', ');
      const isAdvised = accepted === undefined && finding.severity !== 'risk';
      return {
        finding,
        location: this.#location(place),
        text: what[this.#language],
        details: [
          ...(others.length > 0 ? [this.#say(w.also, { services })] : []),
          ...(accepted === undefined ? [] : [this.#say(w.reason, { reason: accepted })]),
          ...(isAdvised && fix ? [this.#say(w.fix, { summary: fix.summary })] : []),
        ],
        commands: isAdvised ? [...new Set(group.flatMap(({ suggestion }) => suggestion?.commands ?? []))] : [],
      };
    });
    return { title: `${title} (${groups.length})`, entries, isRated };
  }

  #release({ release }: Rehearsal): Table {
    const { words: w } = this;
    const end = release?.took === undefined ? w.unfinished : this.#say(w.took, { n: release.took });
    return {
      title: `${release?.isNext ? this.#say(w.nextRelease, { names: shortList(release.updated ?? []) }) : w.release}: ${end}`,
      columns: [w.service, w.fewest, w.failed],
      rows: (release?.services ?? [])
        .filter(({ before }) => before > 0)
        .map(({ service, fewest, before, ports }) => [
          service,
          this.#say(w.share, { n: fewest, all: before }),
          ports.map(({ port, asked, lost }) => this.#say(w.port, { port, n: lost, all: asked })).join(', ') || '-',
        ]),
    };
  }

  whatIf({ broken, losses }: Rehearsal): Table {
    const { words: w } = this;
    // The trials say nothing about a service that wasn't running.
    const tried = [...broken, ...losses.flatMap(({ services }) => services)].filter(({ before }) => before > 0);
    const services = [...new Set(tried.map(({ service }) => service))];
    const afterUpdate = (service: string, kind: 'exits' | 'silent'): string => {
      const found = broken.find((each) => each.service === service && each.kind === kind);
      return found ? this.#say(w.left, { outcome: w.broken[found.outcome], n: found.left, all: found.before }) : '-';
    };
    const afterNode = (service: string): string => {
      const costs = losses.flatMap((loss) => (loss.of === 'node' ? (costOf(service, loss) ?? []) : []));
      const [worst] = costs.toSorted(worstFirst);
      const outcome = this.#cost(worst);
      return worst && outcome !== w.staysUp ? this.#say(w.ifFails, { node: worst.node, outcome }) : outcome;
    };
    const withRegistry = losses.find(({ of }) => of === 'registry');
    const registry = this.#say(w.trial.registry, { node: withRegistry?.node ?? '' });
    return {
      title: w.whatIf,
      columns: [w.service, w.trial.exits, w.trial.silent, w.trial.node, ...(withRegistry ? [registry] : [])],
      rows: services.map((service) => [
        service,
        afterUpdate(service, 'exits'),
        afterUpdate(service, 'silent'),
        afterNode(service),
        ...(withRegistry ? [this.#cost(costOf(service, withRegistry))] : []),
      ]),
    };
  }

  #cost(cost: Cost | undefined): string {
    const { words: w } = this;
    if (!cost) return '-';
    const { isDown, seconds: n, lost, isEmptied, isPending } = cost;
    if (isDown) return w.staysDown;
    return [
      n > 0 ? this.#say(w.downFor, { n }) : w.staysUp,
      ...(n === 0 && lost > 0 ? [this.#say(w.lost, { lost })] : []),
      ...(isEmptied ? [w.emptyVolume] : []),
      ...(isPending ? [w.pending] : []),
    ].join(', ');
  }
}
