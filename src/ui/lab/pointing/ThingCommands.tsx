import type { JSX } from 'preact';
import { isAskedFor } from '../../lesson/goal/open-questions.ts';
import { fill } from '../../words/index.ts';
import { pointingWords } from '../../words/sections/pointing.ts';
import { useLab } from '../context.tsx';
import type { LabPage } from '../lab-page.ts';
import type { Thing } from '../map/model/things.ts';
import { typeOn } from '../terminal/enter.ts';
import { offersFor, type Offer } from './offers.ts';
import { expectsRecall, withholdsDetails } from './withheld.ts';
import * as css from './pointing.module.css';

function type({ layout, commands, announcer, locale }: LabPage, { host, line }: Offer): void {
  layout.showTranscript.value = false;
  layout.revealTerminal();
  commands.add({ host, line, isDraft: true });
  announcer.say(fill(pointingWords[locale].chosen, { host, line }));
  // The host's terminal is only in front after the next render.
  requestAnimationFrame(typeOn);
}

/** Buttons that type a thing's commands into a terminal, for the learner to run. */
export function ThingCommands({ thing }: { thing: Thing }): JSX.Element | null {
  const page = useLab();
  const { view } = page.drawn;
  // Which commands would work says something about what is broken.
  if (!view || page.lab.isReadOnly || expectsRecall(page) || withholdsDetails(page)) return null;
  const w = pointingWords[page.locale];
  const { active } = page.terminals;
  const offers = offersFor(thing, view, active).filter(({ line }) => !isAskedFor(line));
  if (offers.length === 0) return null;
  return (
    <div class={css.thingCommands} role="group" aria-label={w.commands}>
      <p aria-hidden="true">{w.commands}</p>
      {offers.map((offer) => (
        <button type="button" key={offer.purpose} onClick={() => type(page, offer)}>
          <span>
            {offer.host === active
              ? w.purposes[offer.purpose]
              : fill(w.onHost, { purpose: w.purposes[offer.purpose], host: offer.host })}
          </span>{' '}
          <code>{offer.line}</code>
        </button>
      ))}
    </div>
  );
}
