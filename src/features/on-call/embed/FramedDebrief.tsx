import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useLab } from '../../../ui/lab/context.tsx';
import { formatIncidentId } from '../model/id.ts';
import type { Text } from '../../../i18n/text.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { IncidentDebrief } from '../ui/debrief/IncidentDebrief.tsx';
import type { EndedIncident } from '../ui/state/incident.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { embedWords } from '../../../ui/words/sections/embed.ts';
import { lessonTitlesId } from '../../../ui/embedded/frame-page.ts';
import * as frameCss from '../../../ui/embedded/frame.module.css';
import * as css from './framed-incident.module.css';

interface Props {
  locale: Locale;
  ended: EndedIncident;
  /** The address of the site's on-call page, beside which the lessons are. There is none during development. */
  onCallPage: string | undefined;
  onClose: () => void;
}

/** An incident's debrief, in a dialog that fills the frame. */
export function FramedDebrief({ locale, ended, onCallPage = location.href, onClose }: Props): JSX.Element {
  const w = embedWords[locale];
  const dialog = useRef<HTMLDialogElement>(null);
  const { store } = useLab();
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const titles = JSON.parse(document.getElementById(lessonTitlesId)!.textContent) as Record<string, Text>;
  // A lesson must not replace the frame.
  const lessons = Object.fromEntries(
    Object.entries(titles).map(([id, title]) => [
      id,
      { title: title[locale], target: '_blank', href: new URL(`../${id}/`, onCallPage).href },
    ]),
  );
  const link = new URL(`#incident=${formatIncidentId(ended.incident.id)}`, onCallPage).href;
  return (
    <dialog ref={dialog} class={css.framedReview} aria-label={w.review} onClose={onClose}>
      <div class={frameCss.frameTop}>
        <button type="button" class="btn quiet s" onClick={() => dialog.current!.close()}>
          <Icon name="back" size={14} />
          {w.backToLab}
        </button>
      </div>
      <IncidentDebrief {...{ locale, ended, link, lessons, store }} />
    </dialog>
  );
}
