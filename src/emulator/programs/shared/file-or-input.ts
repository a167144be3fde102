import { Errno, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';

export function* readFileOrInput(self: Process, path: string): Co<string | undefined> {
  try {
    if (path === '/dev/null') return '';
    return path === '-' ? yield* self.readAll(self.stdin) : self.space.files.readFile(self.resolve(path));
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    yield* self.printError(`${self.argv[0]}: ${path}: ${error.message}\n`);
    return undefined;
  }
}
