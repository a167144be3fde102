import * as current from '../i18n/text.ts';
import { withCurrentPlurals } from './checks/older-sentences.ts';

/* `fill` and `say` as a `lab.ts` gets them. They also take the plurals of version 0.1.0, such as `{n|task/tasks}`. */

export const fill: typeof current.fill = (template, ...rest) => current.fill(withCurrentPlurals(template), ...rest);

export const say: typeof current.say = ({ ko, en }, values) =>
  current.say({ ko: withCurrentPlurals(ko), en: withCurrentPlurals(en) }, values);
