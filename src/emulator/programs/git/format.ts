import type { Process } from '../../host/index.ts';
import { day, hour, minute, second, type Micros } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { NotEmulated, oneOf } from '../shared/options.ts';
import { plural } from './diff.ts';
import { Repository, subjectOf } from './repository.ts';

/* Prints commits as "Pretty formats" in git-log(1) describes. */

const DATES = {
  default: '%a %b %-d %T %Y +0000',
  local: '%a %b %-d %T %Y',
  iso: '%F %T +0000',
  iso8601: '%F %T +0000',
  'iso-strict': '%FT%T+00:00',
  rfc: '%a, %-d %b %Y %T +0000',
  short: '%F',
  unix: '%s',
  raw: '%s +0000',
};

/** Each unit of a relative date, and the count from which git uses the next one. */
const AGES = [
  ['second', second, 90],
  ['minute', minute, 90],
  ['hour', hour, 36],
  ['day', day, 14],
  ['week', 7 * day, 10],
  ['month', 30 * day, 13],
  ['year', 365 * day, Infinity],
] as const;

export function dateText(date: Micros, now: Micros, style = 'default'): string {
  if (style.startsWith('format:')) return strftime(style.slice('format:'.length), date);
  if (style !== 'relative')
    return strftime(DATES[oneOf(style, Object.keys(DATES) as (keyof typeof DATES)[], '--date=')], date);
  const [name, unit] = AGES.find(([, each, limit]) => Math.round((now - date) / each) < limit) ?? AGES[0];
  return date > now ? 'in the future' : `${plural(Math.round((now - date) / unit), name)} ago`;
}

/** The named formats, without their first line. */
export const LAYOUTS = {
  short: 'Author: %an <%ae>',
  medium: 'Author: %an <%ae>%nDate:   %ad',
  full: 'Author: %an <%ae>%nCommit: %cn <%ce>',
  fuller: 'Author:     %an <%ae>%nAuthorDate: %ad%nCommit:     %cn <%ce>%nCommitDate: %cd',
};

/** The names that point to a commit: `HEAD -> main, origin/main`. */
function namesOf(repository: Repository, id: string): string {
  const { branch, head } = repository;
  const names = ['remotes', 'heads'].flatMap((kind) =>
    repository.names(`refs/${kind}`).filter((name) => repository.get(`refs/${kind}/${name}`) === id && name !== branch),
  );
  return [...(id === head ? [branch === undefined ? 'HEAD' : `HEAD -> ${branch}`] : []), ...names].join(', ');
}

/** Fills in a format's placeholders. @param style the value of `--date` */
export function formatCommit(self: Process, id: string, format: string, style?: string): string {
  const repository = Repository.of(self);
  const commit = repository.read(id);
  const { author, date, committer = author, committed = date, parent = '', message } = commit;
  const names = namesOf(repository, id);
  const values: Record<string, string> = {
    H: id,
    h: id.slice(0, 7),
    P: parent,
    p: parent.slice(0, 7),
    s: subjectOf(commit),
    b: /\n\n(.*)/s.exec(`${message}\n`)?.[1] ?? '',
    B: `${message}\n`,
    d: names && ` (${names})`,
    D: names,
    n: '\n',
    '%': '%',
  };
  const styles = { d: style, D: 'rfc', r: 'relative', t: 'unix', i: 'iso', I: 'iso-strict', s: 'short' };
  for (const [role, who, when] of [
    ['a', author, date],
    ['c', committer, committed],
  ] as const) {
    const [name = '', email = ''] = who.split(/ ?[<>]/);
    values[`${role}n`] = values[`${role}N`] = name;
    values[`${role}e`] = values[`${role}E`] = email;
    for (const [letter, each] of Object.entries(styles)) values[role + letter] = dateText(when, self.clock.now, each);
  }
  return format.replace(/%(x[\da-f]{2}|[ac]?.)/g, (placeholder, key: string) => {
    const value = key.length === 3 ? String.fromCharCode(parseInt(key.slice(1), 16)) : values[key];
    if (value === undefined) throw new NotEmulated(`the placeholder ${placeholder}`);
    return value;
  });
}
