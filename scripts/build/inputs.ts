import { createHash } from 'node:crypto';
import { globSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The lock file stands for the packages and for Node. Our lessons' `lab.ts` files are code, not content. */
const everyStage = ['package-lock.json', 'content/**/*.ts'];

const toolkit = [
  ...everyStage,
  '{src,public,content/pages,scripts/build,scripts/generate}',
  '{astro.config.mjs,package.json,tsconfig.json}',
  'tests/conformance/{score.json,course/coverage.json}',
];

/** The files and folders that each stage of the build depends on. */
const inputs = {
  toolkit,
  /** Each recording also depends on its lesson's data. */
  recordings: [
    ...everyStage,
    'src/{emulator,lab,lessons,shell,validation,i18n,text,client/history,course/prove,publish/recordings}',
  ],
  manual: ['{docs,*.md}'],
  site: [...toolkit, '{content,docs,kit,*.md,LICENSE,NOTICE}'],
};

/** A hash of the names and contents of a stage's inputs. Unlike their times, it survives a change of branches and back. */
export function hashOfInputs(stage: keyof typeof inputs, root = '.'): string {
  const hash = createHash('sha256');
  const add = (name: string): void => {
    const path = join(root, name);
    // Editors leave dangling links as lock files.
    const stat = statSync(path, { throwIfNoEntry: false });
    if (stat?.isDirectory()) for (const entry of readdirSync(path).sort()) add(join(name, entry));
    else if (stat?.isFile()) hash.update(`${name}\0${stat.size}\0`).update(readFileSync(path));
  };
  globSync(inputs[stage], { cwd: root }).sort().forEach(add);
  return hash.digest('hex');
}
