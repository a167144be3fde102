import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { OwnImage } from '../../../lab/index.ts';
import { definedImages, settingsOf } from '../model/defined-images.ts';
import { fill } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useLab } from '../../../ui/lab/context.tsx';
import { ImageDialog } from './ImageDialog.tsx';
import * as css from './workbench.module.css';

/** A few of the images that every host already has. */
const samples = ['nginx:1.25', 'nginx:1.27', 'redis', 'alpine', 'busybox', 'traefik/whoami'];

/** Images to use in the open lab, and those that the user has defined in it. */
export function ImagesSection(): JSX.Element {
  const { lab, announcer, locale } = useLab();
  const w = playgroundWords[locale];
  /** The image in the dialog; empty for a new one. */
  const [editing, setEditing] = useState<string>();
  const images = definedImages(lab.header, lab.phase.is === 'past' ? lab.run!.lines : lab.lines);
  const define = (image: string, behavior: OwnImage): void => {
    if (lab.send({ type: 'image.define', image, behavior })) announcer.say(fill(w.imageDefined, { image }));
    void lab.save();
  };
  return (
    <section>
      <h2>{w.imagesTitle}</h2>
      <p class={css.samples}>
        {samples.map((image) => (
          <code key={image}>{image}</code>
        ))}
      </p>
      <ul class={css.definedImages}>
        {[...images].map(([image, behavior]) => (
          <li key={image}>
            <button type="button" onClick={() => setEditing(image)}>
              <span class="mono">{image}</span> <small>{w.failures[settingsOf(behavior).failure]}</small>
            </button>
          </li>
        ))}
      </ul>
      <div class="row">
        <small class="grow">{w.imagesNote}</small>
        <button type="button" class="btn s" onClick={() => setEditing('')}>
          <Icon name="plus" size={14} />
          {w.addImage}
        </button>
      </div>
      {editing !== undefined && (
        <ImageDialog
          locale={locale}
          image={editing}
          behavior={images.get(editing) ?? {}}
          onDefine={define}
          onClose={() => setEditing(undefined)}
        />
      )}
    </section>
  );
}
