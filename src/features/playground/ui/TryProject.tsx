import type { JSX } from 'preact';
import type { SharedTest } from '../../../sharing/index.ts';
import { pageAddress } from '../../../ui/layout/site-root.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { projectWords } from '../../../ui/words/sections/project.ts';

/** Leads from somebody's results to the project that they're from. */
export const TryProject = ({ test, locale }: { test: SharedTest; locale: Locale }): JSX.Element => (
  <a class="btn primary" href={pageAddress(`${test.project}/`)}>
    {projectWords[locale].tryIt}
  </a>
);
