import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { User } from './user.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The package file that `npm pack` made from this checkout. */
    readonly packageFile: string;
  }
}

/** Builds the package once for all test files, with only the programs and variables that a user has. */
export default function pack(project: TestProject): () => void {
  const user = new User();
  const { status, stdout, stderr } = user.run('npm', ['pack', '--json', '--pack-destination', user.folder], {}, '.');
  if (status !== 0) {
    user.leave();
    throw new Error(`npm pack ended with ${status}: ${stderr}`);
  }
  const [{ filename }] = JSON.parse(stdout) as [{ filename: string }];
  project.provide('packageFile', join(user.folder, filename));
  return () => user.leave();
}
