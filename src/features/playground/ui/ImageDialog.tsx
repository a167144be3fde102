import { useRef, useState } from 'preact/hooks';
import type { JSX, TargetedSubmitEvent } from 'preact';
import type { OwnImage } from '../../../lab/index.ts';
import { isImageName } from '../../../lab/script/own-images.ts';
import { behaviorOf, imageFailures, settingsOf, type ImageFailure } from '../model/defined-images.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { Dialog } from '../../../ui/controls/Dialog.tsx';
import * as formsCss from '../../../ui/controls/forms.module.css';

interface Props {
  locale: Locale;
  image: string;
  behavior: OwnImage;
  onDefine: (image: string, behavior: OwnImage) => void;
  onClose: () => void;
}

/** Defines how an image, or one of its tags, behaves. */
export function ImageDialog({ locale, image, behavior, onDefine, onClose }: Props): JSX.Element {
  const w = playgroundWords[locale];
  const { port, startsIn, failure } = settingsOf(behavior);
  const [isInvalid, setInvalid] = useState(false);
  const nameField = useRef<HTMLInputElement>(null);
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    const fields = new FormData(event.currentTarget);
    const text = (name: string): string => (fields.get(name) as string).trim();
    const number = (name: string): number | undefined => (text(name) === '' ? undefined : Number(text(name)));
    if (isImageName(text('image'))) {
      const settings = { port: number('port'), startsIn: number('startsIn'), failure: text('failure') as ImageFailure };
      return onDefine(text('image'), behaviorOf(settings));
    }
    event.preventDefault();
    setInvalid(true);
    nameField.current?.focus();
  };
  return (
    <Dialog locale={locale} title={w.imageTitle} onClose={onClose}>
      <form method="dialog" class={formsCss.fields} onSubmit={submit}>
        <p>{w.imageIntro}</p>
        <div class={formsCss.field}>
          <label>
            <span>{w.image}</span>
            <input
              ref={nameField}
              name="image"
              class="mono"
              placeholder="team/app:v2"
              spellcheck={false}
              autocapitalize="none"
              defaultValue={image}
              aria-invalid={isInvalid}
              aria-describedby="image-note"
              onInput={() => setInvalid(false)}
            />
          </label>
          <small id="image-note" class={isInvalid ? formsCss.mistake : ''} aria-live="polite">
            {isInvalid ? w.invalidImage : w.imageNote}
          </small>
        </div>
        <label>
          <span>{w.behavior}</span>
          <select name="failure">
            {(Object.keys(imageFailures) as ImageFailure[]).map((each) => (
              <option key={each} value={each} selected={each === failure}>
                {w.failures[each]}
              </option>
            ))}
          </select>
        </label>
        <div class={formsCss.pair}>
          <label>
            <span>{w.port}</span>
            <input name="port" type="number" min={1} max={65_535} defaultValue={port} />
          </label>
          <label>
            <span>{w.startsIn}</span>
            <input name="startsIn" type="number" min={0} max={3_600} defaultValue={startsIn} />
          </label>
        </div>
        <button class="btn primary">{w.saveImage}</button>
      </form>
    </Dialog>
  );
}
