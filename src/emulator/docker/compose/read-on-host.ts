import type { Co } from '../../sim/index.ts';
import type { Call } from '../command.ts';
import { Failure } from '../failure.ts';
import { accessFile, kindAt, readInput } from '../local-files.ts';
import { readProject } from './model/read.ts';
import type { ProjectFiles, ProjectRequest, ResolvedProject } from './model/types.ts';
import { warn } from './warn.ts';

/** Reads the project of a command line, prints its warnings, and adds its variables to the client's. Throws Failure. */
export function* readOnHost(call: Call, options: Partial<ProjectRequest> = {}): Co<ResolvedProject> {
  const { self, flags, args } = call;
  const { files: disk } = self.space;
  const files = flags.all('file').map((path) => (path === '-' ? path : self.resolve(path)));
  const envFiles = flags.all('env-file').map((path) => self.resolve(path));
  // The reader can't wait, and the files of a command line may be pipes.
  const given = new Map<string, string>();
  for (const path of new Set([...files, ...envFiles.filter((each) => disk.exists(each))]))
    given.set(path, yield* readInput(self, path));
  const onHost: ProjectFiles = {
    kindOf: (path) => (given.has(path) ? 'file' : kindAt(self, path)),
    read: (path) =>
      given.get(path) ?? accessFile('read', path, () => (disk.stat(path).kind === 'file' ? disk.readFile(path) : '')),
  };
  const result = readProject(onHost, {
    directory: self.resolve('.'),
    variables: new Map(self.env),
    files,
    envFiles,
    profiles: flags.all('profile'),
    name: flags.text('project-name'),
    projectDirectory: flags.text('project-directory'),
    services: args,
    ...options,
  });
  // Only opening a file shows whether this user may read it.
  for (const path of result.filesRead)
    if (!given.has(path) && disk.stat(path).kind === 'file') yield* readInput(self, path);
  for (const warning of result.warnings) yield* warn(call, warning);
  if (!result.ok) throw new Failure(result.message);
  for (const [name, value] of result.variables) self.env.set(name, value);
  return result;
}
