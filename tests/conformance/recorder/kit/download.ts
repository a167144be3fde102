import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { loadCourse } from '../../../../src/course/index.ts';
import { finish } from '../../../../src/course/prove/prove.ts';
import { solve, walkthroughTo } from '../../../../src/lessons/index.ts';
import { localLabFor } from '../../../../src/lessons/run/outputs.ts';
import { prepareScript, prepareScriptName } from '../../../../src/ui/project/prepare-script.ts';

/** Solves a project in the emulator, and writes its folder into `target`, as if a learner had unzipped the download there. */
export async function writeDownload(name: string, target: string): Promise<void> {
  const lesson = (await loadCourse()).lessons.find(({ id }) => id === name);
  if (!lesson?.project?.folder) throw new Error(`There is no project "${name}" with files to download.`);
  const lab = localLabFor(lesson);
  const last = lesson.steps.at(-1)!;
  await finish(lab.run(walkthroughTo(lesson, last.id, lab.view)));
  await finish(lab.run(solve(lesson, last, lab.view)));

  const host = Object.values(lab.view.hosts)[0]!.name;
  const scripts: string[] = [];
  const copy = (from: string, to: string): void => {
    const names = lab.lab.folder(host, from);
    if (names) {
      mkdirSync(to, { recursive: true });
      for (const each of names) copy(join(from, basename(each)), join(to, basename(each)));
    } else {
      const content = lab.lab.file(host, from)!;
      if (content.startsWith('#!')) scripts.push(from);
      writeFileSync(to, content);
    }
  };
  const folder = join(target, basename(lesson.project.folder));
  copy(lesson.project.folder, folder);
  writeFileSync(join(folder, prepareScriptName), prepareScript(lab.view, lab.view.swarm!, scripts));
}
