import { basename, dirname } from 'node:path/posix';
import { glob } from './files.ts';
import { vitest, type Stage } from './stages.ts';

/*
 * A subject is something to run all tests of. A lesson's tests are tagged with its ID. A feature's or a layer's are in
 * folders with its name, anywhere below tests/.
 */

/** The IDs of all lessons, guides and challenges. */
export const lessonIds = (): string[] => glob('content/**/lab.yaml').map((file) => basename(dirname(file)));

/** The names of the folders that contain tests. */
export const folderNames = (): string[] => [
  ...new Set(glob('tests/**/*.test.ts').flatMap((file) => file.split('/').slice(1, -1))),
];

const e2e = (filter: string): Stage => ({
  name: 'e2e',
  command: `playwright test --pass-with-no-tests ${filter}`,
  needsBuild: true,
  runsAlone: true,
});

function stagesOfLesson(id: string): Stage[] {
  const isRecorded = glob(`tests/conformance/course/recordings/**/${id}.*`).length > 0;
  return [
    { name: 'course', command: `${vitest} tests/integration/course/ --tagsFilter=${id}` },
    ...(isRecorded ? [{ name: 'recording', command: `node tests/conformance/course/run.ts ${id}` }] : []),
    e2e(`--grep "@${id}( |$)"`),
  ];
}

function stagesOfFolders(name: string): Stage[] {
  const folders = new Set(
    glob(`tests/**/${name}/**/*.test.ts`).map((file) => file.slice(0, file.indexOf(`/${name}/`) + name.length + 2)),
  );
  const below = (pattern: RegExp): string => [...folders].filter((folder) => pattern.test(folder)).join(' ');
  const [unit, packaged, browser] = [
    below(/^tests\/(?!e2e\/|package\/)/),
    below(/^tests\/package\//),
    below(/^tests\/e2e\//),
  ];
  const stages: Stage[] = [];
  if (unit) stages.push({ name: 'unit', command: `${vitest} ${unit}` });
  if (packaged) stages.push({ name: 'package', command: `vitest run --project=package ${packaged}`, needsBuild: true });
  if (browser) stages.push(e2e(browser));
  return stages;
}

/** The stages that run a subject's tests from all tiers; none if there is no such subject. */
export const stagesOf = (subject: string): Stage[] => [
  ...(lessonIds().includes(subject) ? stagesOfLesson(subject) : []),
  ...(folderNames().includes(subject) ? stagesOfFolders(subject) : []),
];
