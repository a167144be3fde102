import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { onTestFinished } from 'vitest';
import { CourseError, CourseFolder, loadCourse } from '../../../src/course/index.ts';
import type { CourseOptions } from '../../../src/course/read/outline.ts';

export type Files = Readonly<Record<string, string | Uint8Array | undefined>>;

export const text = `---
title: Scaling
description: Run more copies.
---

One copy isn't enough.

<Step id="create" title="Create a service" keywords="deploy, start">

<Predict id="where" answer="spread">

Where will the "web" tasks run?

<Option id="here">On the manager</Option>
<Option id="spread">On different nodes</Option>

<Why>Swarm spreads them, as \`docker service ps\` shows.</Why>

</Predict>

\`\`\`sh run
docker service create --name web \\
  --replicas 2 nginx
\`\`\`

<Output of="tasks" />

<Goal>Create \`web\` with two replicas.</Goal>
<Hint>Use \`--replicas\`.</Hint>

</Step>
`;

export const lab = `minutes: 5
steps:
  create:
    checks:
      - { service: web, running: 2 }
    outputs:
      tasks:
        run: docker service ps web
        mark: Running
`;

/** A course of one lesson, `scaling`. */
export const sample = {
  'course.yaml': 'title: Mine\nparts:\n  - title: Basics\n    lessons: [scaling]\n',
  'scaling/en.mdx': text,
  'scaling/lab.yaml': lab,
};

/** Writes the sample course with some files changed, into a folder that is removed after the test. By default, it may contain code as ours does. */
export function writeCourse(changes: Files = {}, options: CourseOptions = { isBuiltIn: true }): CourseFolder {
  const root = mkdtempSync(join(tmpdir(), 'course-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, content] of Object.entries<Files[string]>({ ...sample, ...changes })) {
    if (content === undefined) continue;
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
  }
  return new CourseFolder(root, options);
}

/** The lesson `scaling` with some files changed, and its English text. */
export async function readSample(changes: Files = {}) {
  const { lessons, documents } = await loadCourse(writeCourse(changes));
  return { lesson: lessons[0]!, step: lessons[0]!.steps[0]!, document: documents.get('scaling')!.en };
}

/** The mistakes of the course with some files changed, as `FILE:LINE: MESSAGE`. */
export async function mistakesOf(changes: Files): Promise<string[]> {
  const folder = writeCourse(changes);
  try {
    await loadCourse(folder);
    return [];
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    return error.mistakes.map(({ file, line, message }) => `${relative(folder.root, file)}:${line}: ${message}`);
  }
}

export const challengeText = `---
title: The shop is gone
---

Nobody can reach the shop.

<Goal>Run two copies of \`shop\`.</Goal>
<Hint>List the services.</Hint>
<Hint>Look at REPLICAS.</Hint>
<Solution id="scale">Scale it up</Solution>
<Why>Someone scaled it to zero.</Why>
`;

export const challengeLab = `after: scaling
stars: 1
setup: [docker service create -d --name shop --replicas 0 nginx]
checks: [{ service: shop, running: 2 }]
solutions:
  scale: [docker service scale shop=2]
`;

/** The files of a challenge, `gone`, with more fields in its `lab.yaml`. */
export const challenge = (more = ''): Files => ({
  'challenges/gone/en.mdx': challengeText,
  'challenges/gone/lab.yaml': challengeLab + more,
});

/** A whole lesson in one file. */
export const labFile = `# Scale the shop

\`\`\`yaml lab
engine: 29
setup:
  - docker service create --name shop nginx
\`\`\`

## Add replicas

The shop is busy.

\`\`\`sh
docker service scale shop=3
\`\`\`

\`\`\`yaml step
checks:
  - { service: shop, running: 3 }
\`\`\`
`;
