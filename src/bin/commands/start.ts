import { spawn } from 'node:child_process';
import { serveSite } from '../shared/site-server.ts';
import { endWhenTold } from '../../cli/shutdown.ts';
import { readOptions, wholeOf } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';

export const usage = `usage: swarmbox [--port P] [--host H] [--open] [--course C]
  Serves the course.
  --port P     port to listen on (default: 4321)
  --host H     address to listen on (default: localhost); use 0.0.0.0 to allow other machines
  --open       open the course in your browser
  --course C   build and serve your own course from the folder C`;

/** The program that opens an address in the user's browser, and its arguments before the address. */
const openers: Partial<Record<NodeJS.Platform, readonly [string, ...string[]]>> = {
  darwin: ['open'],
  win32: ['cmd', '/c', 'start', ''],
};

export function openBrowser(address: string): void {
  const [program, ...args] = openers[process.platform] ?? ['xdg-open'];
  const child = spawn(program, [...args, address], { stdio: 'ignore', detached: true });
  child.on('error', () =>
    process.stderr.write(`Couldn't start a browser with ${program}. Open the address yourself.\n`),
  );
  child.unref();
}

/** The address at which a browser on this machine reaches a server. */
export function browserAddress(host: string, port: number): string {
  const listensEverywhere = host === '0.0.0.0' || host === '::';
  return `http://${listensEverywhere ? 'localhost' : host.includes(':') ? `[${host}]` : host}:${port}`;
}

async function buildCourse(folder: string): Promise<string> {
  const progress = new ProgressLine();
  progress.show('Reading the course');
  const { buildForServing, readCourse } = await import('../shared/own-course.ts');
  return buildForServing(folder, await readCourse(folder), progress);
}

/** Serves the course until the process ends, with the options of the command line. */
export async function serveCourse(): Promise<void> {
  const { values } = readOptions(usage, {
    options: {
      port: { type: 'string', default: '4321' },
      host: { type: 'string', default: 'localhost' },
      open: { type: 'boolean', default: false },
      course: { type: 'string' },
    },
  });
  const port = wholeOf('port', values.port, 0, 65_535);
  const { host, course } = values;
  const folder = course === undefined ? undefined : await buildCourse(course);
  const listening = await serveSite({ port, host, folder });
  endWhenTold();
  const address = browserAddress(host, listening);
  process.stdout.write(`Swarmbox runs at ${address}  (Ctrl-C ends it)\n`);
  if (values.open) openBrowser(address);
}
