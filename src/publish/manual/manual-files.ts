import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { packageFolder } from '../../cli/package-folder.ts';
import { manualSections, type ManualSection } from '../../ui/render/manual.ts';

export interface ManualFile {
  readonly name: string;
  readonly section: ManualSection;
  /** From the package's root. */
  readonly path: string;
  readonly markdown: string;
}

/** These stay outside their section's folder, where contributors look for them first. */
const entryPoints: Partial<Record<ManualSection, string[]>> = { contributing: ['CONTRIBUTING.md', 'docs/design.md'] };

const orderOf = ({ markdown }: ManualFile): number => Number(/^<!-- order: (\d+) -->/m.exec(markdown)?.[1] ?? 100);

/** The manual's pages, section by section. Those with a comment such as `<!-- order: 2 -->` come before the others. */
export const manualFiles = (): ManualFile[] =>
  (Object.keys(manualSections) as ManualSection[]).flatMap((section) => {
    const files = readdirSync(join(packageFolder, 'docs', section)).filter((file) => file.endsWith('.md'));
    return [...(entryPoints[section] ?? []), ...files.sort().map((file) => `docs/${section}/${file}`)]
      .map((path) => ({
        name: posix.basename(path.replace('/README.md', ''), '.md').toLowerCase(),
        section,
        path,
        markdown: readFileSync(join(packageFolder, path), 'utf8'),
      }))
      .sort((a, b) => orderOf(a) - orderOf(b));
  });

/** The pages' folders on the site, in the manual's language. */
export const manualPages = (): string[] => manualFiles().map(({ name }) => `docs/${name}`);
