import type { Course } from '../course/index.ts';
import { mediaTypeOf } from '../course/text/pictures.ts';
import type { ToolkitManifest } from './toolkit.ts';

/* What browsers need to install the site as an app. */

/** `logo` is the share of the icon's width that the logo takes. Systems cut a maskable icon to their own shape. */
export const appIcons = [
  { src: 'icons/192.png', size: 192, logo: 0.8, purpose: 'any' },
  { src: 'icons/512.png', size: 512, logo: 0.8, purpose: 'any' },
  { src: 'icons/maskable.png', size: 512, logo: 0.6, purpose: 'maskable' },
] as const;

/**
 * The tags for a page's head. iOS takes its icon from a link instead of the manifest.
 *
 * @param root the way from the page to the site's first folder: `../../`
 */
export const manifestLinks = (root: string): string =>
  `<link rel="manifest" href="${root}manifest.webmanifest" crossorigin="use-credentials">` +
  `<link rel="apple-touch-icon" href="${root}${appIcons[0].src}">`;

/** The name of the author's logo in the site; undefined if the course has none. */
export const logoFile = ({ logo }: Pick<Course, 'logo'>): string | undefined => logo && `logo${logo.extension}`;

export function webAppManifest(course: Course, { colours }: ToolkitManifest): string {
  const logo = logoFile(course);
  // Without an `id`, the start address identifies the app, so copies of the site in two folders are two apps.
  return JSON.stringify({
    name: course.title.en,
    description: [...new Set([course.description.en, course.description.ko])].join(' '),
    start_url: './',
    scope: './',
    display: 'standalone',
    background_color: colours.background,
    theme_color: colours.accent,
    icons: logo
      ? [{ src: logo, sizes: 'any', type: mediaTypeOf(logo) }]
      : appIcons.map(({ src, size, purpose }) => ({ src, sizes: `${size}x${size}`, type: 'image/png', purpose })),
  });
}
