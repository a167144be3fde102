import type { OwnImage, WebApp } from '../../../../src/lab/index.ts';
import type { Image } from '../../../conformance/recorder/image.ts';
import { realImages } from '../../../conformance/recorder/real-images/index.ts';
import { Programs } from '../../../conformance/recorder/real-images/programs.ts';
import { webAppImages } from '../../../conformance/recorder/real-images/web-app.ts';
import { adaptations } from './adaptations.ts';
import type { Subject } from './scenario.ts';

const publicImages = /^(nginx:1\.2[57]|redis:7|alpine:latest|postgres:16-alpine)$/;

/** The public images that incidents use, and every release of their applications. */
export function imagesFor(subjects: readonly Subject[]): Image[] {
  const releases = new Map<string, OwnImage & { webApp: WebApp }>();
  for (const { cause, incident } of subjects)
    for (const [described, own] of Object.entries(incident.lesson.own?.images ?? {})) {
      const { webApp, tags = [] } = own;
      const name = adaptations[cause.id]?.rewrite?.(described) ?? described;
      const references = name.includes(':') ? [name] : tags.map((tag) => `${name}:${tag}`);
      // Where a cause redefines a release to need more, the other causes can run that release too.
      for (const reference of references)
        if (webApp && (name.includes(':') || !releases.has(reference))) releases.set(reference, { ...own, webApp });
    }
  return [
    ...realImages()
      .filter(({ name }) => publicImages.test(name))
      .map((image) => ({ ...image, preloaded: true })),
    ...webAppImages(new Programs(), releases),
  ];
}
