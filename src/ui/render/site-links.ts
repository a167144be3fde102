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
  readonly id: Section;
  readonly title: string;
  readonly links: readonly SiteLink[];
}

type LinkName = keyof typeof siteLinkWords.en.links;

/** Each link's address, from the folder of a language. */
const addresses: Readonly<Record<LinkName, string>> = {
  overview: 'guide/how-swarm-works/',
  lessons: '#course',
  fromCompose: 'from-compose/',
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

/** What a learner needs. Other pages are linked from where they're of use. */
const groups = {
  learn: ['overview', 'fromCompose'],
  practice: ['challenges', 'review', 'onCall'],
  playground: ['playground'],
  yourApp: ['rehearse'],
  reference: ['commands', 'glossary', 'real'],
  teach: ['manual', 'teach'],
} as const satisfies Record<string, readonly LinkName[]>;

/** The tools for teachers and authors, which the manual's front page lists. */
export const authorTools = ['teach', 'plans', 'handouts', 'workshop', 'embed', 'serve'] as const;

const answers = {
  errors: 'guide/common-errors/',
  diagnosis: 'guide/diagnosis/',
  comparison: 'swarm-vs-kubernetes/',
  compose: 'compose-to-stack/',
} as const;

/** The named links, without those to pages and features that the course lacks. */
export const siteLinks = (course: Edition, names: readonly LinkName[]): SiteLink[] =>
  names.flatMap((name) => {
    const page = addresses[name].replace(/\/?([?#].*)?$/, '');
    const words = siteLinkWords[course.locale].links[name];
    const isShown = name === 'import' ? course.offers(name) : page === '' || course.linksTo(page);
    return isShown ? { href: course.href(addresses[name]), ...words } : [];
  });

/** The links to our answers to common questions. The sites of other authors' courses have none. */
export const answerLinks = (site: Site, course: Edition, names: readonly (keyof typeof answers)[]): SiteLink[] =>
  site.isBuiltIn
    ? names.map((name) => ({ href: course.href(answers[name]), ...answerWords[course.locale][name] }))
    : [];

/** The menu's links, by what the visitor wants to do. */
export function linkGroups(site: Site, course: Edition): LinkGroup[] {
  const linksOf = (id: Section): SiteLink[] => {
    const links = siteLinks(course, groups[id]);
    // Either page leads to all the rest that a site has for teachers.
    if (id === 'teach') return links.slice(0, 1);
    return id === 'reference' ? [...answerLinks(site, course, ['diagnosis', 'errors']), ...links] : links;
  };
  return (Object.keys(groups) as Section[])
    .map((id) => ({ id, title: siteLinkWords[course.locale].groups[id], links: linksOf(id) }))
    .filter(({ id, links }) => id === 'learn' || links.length > 0);
}

/** The top bar's entries. One with an `href` is a link, and the others open their part of the menu. */
export const barEntries = (all: readonly LinkGroup[]): { id: Section; title: string; href?: string }[] =>
  all.map(({ id, title, links }) =>
    id === 'learn' || links.length > 1
      ? { id, title }
      : { id, title: id === 'yourApp' || id === 'teach' ? title : links[0]!.name, href: links[0]!.href },
  );

/** The section with a link to a page, or to a folder that contains it. */
export function groupOf(course: Edition, all: readonly LinkGroup[], path: string): Section | undefined {
  const leadsHere = ({ href }: SiteLink): boolean => path.startsWith(href);
  return siteLinks(course, authorTools).some(leadsHere) ? 'teach' : all.find(({ links }) => links.some(leadsHere))?.id;
}
