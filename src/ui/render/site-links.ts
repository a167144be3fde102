import { answerWords } from '../words/sections/answer.ts';
import { siteLinkWords } from '../words/sections/site-link.ts';
import type { Edition } from './edition.ts';
import type { Site } from './site.ts';

/* The links to the parts of the site, for the top bar, the menu, the footer and the front page. */

export interface SiteLink {
  readonly href: string;
  readonly name: string;
  /** One sentence on what the page is for. */
  readonly about: string;
}

/** An entry of the top bar. */
export type Section = keyof typeof groups;

export interface LinkGroup {
  readonly id: Section | 'answers';
  readonly title: string;
  readonly links: readonly SiteLink[];
}

type LinkName = keyof typeof siteLinkWords.en.links;

/** Each link's address, from the folder of a language. */
const addresses: Readonly<Record<LinkName, string>> = {
  overview: 'guide/how-swarm-works/',
  lessons: '#course',
  challenges: 'challenges/',
  onCall: 'on-call/',
  review: 'review/',
  commands: 'commands/',
  playground: 'lab/',
  rehearse: 'rehearse/',
  import: 'lab/?import',
  serve: 'serve/',
  teach: 'teach/',
  plans: 'teach/#teaching-plans',
  handouts: 'teach/handouts/',
  workshop: 'workshop/',
  embed: 'embed/',
  glossary: 'glossary/',
  emulated: 'emulated/',
  laptop: 'real/laptop/',
  real: 'real/',
  manual: 'docs/',
};

const groups = {
  learn: ['overview', 'lessons'],
  practice: ['challenges', 'review', 'onCall', 'rehearse'],
  playground: ['playground', 'import'],
  teach: ['teach', 'plans', 'handouts', 'workshop', 'embed'],
  reference: ['commands', 'glossary', 'emulated', 'laptop', 'real', 'serve', 'manual'],
} as const satisfies Record<string, readonly LinkName[]>;

const answers = [
  ['guide/common-errors', 'errors'],
  ['guide/diagnosis', 'diagnosis'],
  ['swarm-vs-kubernetes', 'comparison'],
  ['compose-to-stack', 'compose'],
  ['engine-29', 'engine'],
] as const;

/** The named links, without those to pages and features that the course lacks. */
export const siteLinks = (course: Edition, names: readonly LinkName[]): SiteLink[] =>
  names.flatMap((name) => {
    const page = addresses[name].replace(/\/?([?#].*)?$/, '');
    const words = siteLinkWords[course.locale].links[name];
    const isShown = name === 'import' ? course.offers(name) : page === '' || course.linksTo(page);
    return isShown ? { href: course.href(addresses[name]), ...words } : [];
  });

/** The links to our answers to common questions. The sites of other authors' courses have none. */
export function answerLinks(site: Site, course: Edition): SiteLink[] {
  if (!site.isBuiltIn) return [];
  return answers.map(([page, key]) => ({ href: course.href(`${page}/`), ...answerWords[course.locale][key] }));
}

/** All links, by what the visitor wants to do. */
export function linkGroups(site: Site, course: Edition): LinkGroup[] {
  const all: LinkGroup[] = [
    ...(Object.keys(groups) as Section[]).map((id) => ({
      id,
      title: siteLinkWords[course.locale].groups[id],
      // The teaching plans are for our course.
      links: siteLinks(
        course,
        groups[id].filter((name) => name !== 'plans' || site.isBuiltIn),
      ),
    })),
    { id: 'answers', title: answerWords[course.locale].title, links: answerLinks(site, course) },
  ];
  return all.filter(({ links }) => links.length > 0);
}

/** The top bar's entries. One with an `href` is a link, and the others open their part of the menu. */
export const barEntries = (all: readonly LinkGroup[]): { id: Section; title: string; href?: string }[] =>
  all.flatMap(({ id, title, links }) => {
    if (id === 'answers') return [];
    const isLink = id === 'playground' || (id !== 'learn' && links.length === 1);
    return isLink ? { id, title: links[0]!.name, href: links[0]!.href } : { id, title };
  });

/** The section with a link to a page, or to a folder that contains it. */
export function groupOf(all: readonly LinkGroup[], path: string): Section | undefined {
  const id = all.find(({ links }) => links.some(({ href }) => path.startsWith(href)))?.id;
  return id === 'answers' ? 'reference' : id;
}
