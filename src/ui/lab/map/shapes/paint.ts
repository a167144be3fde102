import type { Tone } from '../model/picture.ts';

/** The attributes that give a shape its ink and its tint. A service's color comes before a tone. */
export const paintOf = ({ tone, colour }: { is?: string; tone?: Tone | undefined; colour?: number | undefined }) =>
  colour === undefined
    ? { 'data-tone': tone }
    : { 'data-tone': 'service', style: { '--paint': `var(--svc-${colour})`, '--tint': `var(--svc-${colour}-tint)` } };
