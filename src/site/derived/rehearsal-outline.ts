import type { FieldChange, Loss, Rehearsal, ServiceChange } from '../../rehearsal/index.ts';
import { fill } from '../words/index.ts';
import type { RehearsalWords } from '../words/sections.ts';

/* What a rehearsal has measured, in sentences: the page shows them, and a saved report has them too. */

/** An entry of a list, with entries of its own. */
export interface Entry {
  /** A service, a node or a field, before the text. */
  readonly name?: string;
  readonly text?: string;
  readonly entries?: readonly Entry[];
}

export interface Section {
  readonly title: string;
  readonly paragraphs: readonly string[];
  readonly entries: readonly Entry[];
}

/** What changes, how the release went, and what each loss costs. */
export function outlineOf(rehearsal: Rehearsal, w: RehearsalWords): Section[] {
  const { changes, refusal, upAfter, notUp, losses } = rehearsal;
  const up = refusal === undefined && upAfter !== undefined ? [fill(w.upAfter, { n: upAfter })] : [];
  return [
    {
      title: w.changes,
      paragraphs: [...up, ...notUp.map(({ service, why }) => fill(w.notUp, { service, why }))],
      entries: changes.map((each) => changeEntry(each, w)),
    },
    ...releaseSection(rehearsal, w),
    ...(losses.length > 0
      ? [{ title: w.losses, paragraphs: [], entries: losses.map((loss) => lossEntry(loss, w)) }]
      : []),
  ];
}

function differenceText({ from, to, hidden }: FieldChange, w: RehearsalWords): string {
  if (hidden) return hidden.map(({ key = '', change }) => fill(w.hidden[change], { key }).trim()).join(', ');
  if (from === undefined) return fill(w.set, { to: to ?? '' });
  return to === undefined ? fill(w.removed, { from }) : `${from} → ${to}`;
}

function changeEntry({ service, change, fields, replaced, ran }: ServiceChange, w: RehearsalWords): Entry {
  const restarts = change !== 'updated' ? '' : `: ${replaced > 0 ? fill(w.restarts, { replaced, ran }) : w.noRestart}`;
  return {
    name: service,
    text: `${w.change[change]}${restarts}`,
    entries: fields.map((difference) => {
      const { field, place } = difference;
      const how = differenceText(difference, w);
      return { name: field, text: place ? `${how} (${fill(w.line, { n: place.line })})` : how };
    }),
  };
}

function releaseSection({ release, broken }: Rehearsal, w: RehearsalWords): Section[] {
  if (!release) return [];
  const entries = release.services
    .filter(({ before }) => before > 0)
    .map(({ service, fewest, before, ports }) => ({
      name: service,
      entries: [
        fill(w.fewest, { fewest, before }),
        ...ports.map(({ port, asked, lost }) => fill(w.lost, { port, asked, lost })),
        ...broken
          .filter((each) => each.service === service)
          .map(({ kind, outcome, left, before: all }) =>
            fill(w.broken[kind], { outcome: w.outcomes[outcome], left, before: all }),
          ),
      ].map((text) => ({ text })),
    }));
  const took = release.took === undefined ? w.endless : fill(w.took, { n: release.took });
  return [{ title: release.isNext ? w.nextRelease : w.release, paragraphs: [took], entries }];
}

/** A loss with the services that it affects. */
function lossEntry({ of, node, leader, services, waiting }: Loss, w: RehearsalWords): Entry {
  const costs = services.flatMap(({ service, before, without, isDown, ports }) => {
    const away = Math.round(Math.max(without, ...ports.map(({ silent }) => silent)));
    if (before === 0) return [];
    if (isDown) return [fill(w.down, { service })];
    return [
      ...(away > 0 ? [fill(w.away, { service, n: away })] : []),
      ...(waiting.some((each) => each.service === service) ? [fill(w.waits, { service })] : []),
    ];
  });
  return {
    name: of === 'registry' ? fill(w.withRegistry, { node }) : leader ? fill(w.leader, { node }) : node,
    entries: (costs.length === 0 ? [w.unharmed] : costs).map((text) => ({ text })),
  };
}
