import { announcements } from './common/announcements.ts';
import { browser } from './common/browser.ts';
import { editor } from './common/editor.ts';
import { keys } from './common/keys.ts';
import { lesson } from './common/lesson.ts';
import { map } from './common/map.ts';
import { page } from './common/page.ts';
import { terminal } from './common/terminal.ts';
import { time } from './common/time.ts';
import { why } from './common/why.ts';

/** What a page with a lab needs from the start. It is part of the page, so keep rarely used strings out of it. */
export const common = {
  ...page,
  ...map,
  ...browser,
  ...editor,
  ...terminal,
  ...time,
  ...keys,
  ...lesson,
  ...announcements,
  ...why,
};
