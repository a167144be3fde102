import type { JSX } from 'preact';
import type { Locale } from '../../ui/words/index.ts';
import { challengeWords } from '../../ui/words/sections/challenge.ts';

/** Where a challenge's fault can be, what counts as repairing it, and a link to the troubleshooting guide. */
export function ChallengeRules({ guidePage, locale }: { guidePage: string | undefined; locale: Locale }): JSX.Element {
  const w = challengeWords[locale];
  return (
    <p class="mute">
      {w.hardware} {w.rules}
      {guidePage !== undefined && (
        <>
          {` ${w.stuck} `}
          <a href={guidePage} target="_blank" rel="noopener noreferrer">
            {w.guide}
          </a>
        </>
      )}
    </p>
  );
}
