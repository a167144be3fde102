import type { Result } from './runner.ts';

export const missingFile = /No such file or directory|no configuration file|path ".*" not found/i;

/** The relative path that a command hasn't found, or all those that Compose looks for. */
export function missedFiles({ output }: Result): string[] {
  const complaint = output.split('\n').find((line) => missingFile.test(line));
  if (complaint === undefined) return [];
  if (complaint.includes('no configuration file'))
    return ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
  const [, path = ''] = /([^\s'"‘]+?)['"’]?(?:: no such file| not found)/i.exec(complaint) ?? [];
  return [path.replace(/^\/root\//, '')].filter((each) => /^[^/]/.test(each));
}

/** Whether a command hasn't found a file of this name, in any folder. */
export const complainsAbout = (result: Result, name: string): boolean =>
  missedFiles(result).includes(name) || (missingFile.test(result.output) && result.output.includes(name));
