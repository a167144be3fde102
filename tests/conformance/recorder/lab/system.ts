import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Runs a program in the sandbox, outside the hosts. Rejects with its error output if it fails. */
export async function system(program: string, ...args: string[]): Promise<void> {
  await promisify(execFile)(program, args);
}
