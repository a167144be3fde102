import { Fragment, type JSX } from 'preact';
import { closeAfterChoice } from '../../../controls/MoreMenu.tsx';
import type { Messages } from '../../../words/index.ts';
import { pointingWords } from '../../../words/sections/pointing.ts';
import { useLiveLab, useStage } from '../../context.tsx';
import { factsOf, type Facts } from '../../pointing/facts.ts';
import { Commands } from '../Commands.tsx';
import { withholdsDetails } from '../../pointing/withheld.ts';
import type { Thing } from '../model/things.ts';
import * as css from './workload-marks.module.css';

/** What a service, network, volume, secret or config has in its popover. */
export default function ThingDetails({ thing }: { thing: Thing; t: Messages }): JSX.Element {
  const w = pointingWords[useStage().locale];
  const page = useLiveLab();
  const view =
    page && !withholdsDetails(page) ? (page.diagrams.illustration.value?.still?.view ?? page.drawn.view) : undefined;
  const facts = Object.entries(view ? factsOf(thing, view) : {}).filter(([, value]) => value);
  return (
    <section class={css.workloadDetails} role="group" aria-label={thing.key} onClickCapture={closeAfterChoice}>
      <p>
        <b class="mono">{thing.key}</b>
        {w.kinds[thing.kind]}
      </p>
      {facts.length > 0 && (
        <dl class="about">
          {facts.map(([term, value]) => (
            <Fragment key={term}>
              <dt>{w.facts[term as keyof Facts]}</dt>
              <dd>{value}</dd>
            </Fragment>
          ))}
        </dl>
      )}
      <Commands thing={thing} />
    </section>
  );
}
