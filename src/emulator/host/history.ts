import { second, type Micros } from '../sim/index.ts';

/** The command lines that a user has typed on a machine, and when. */
export class History {
  readonly lines: string[] = [];
  readonly times: Micros[] = [];
  /** The history file's text when it was last read or written. */
  file = '';
  /** How many of the last lines aren't in the file. */
  unsaved = 0;

  /** Appends a line, except blank lines, repetitions and lines that begin with a blank. */
  remember(line: string, now: Micros): void {
    const text = line.replace(/\n$/, '');
    if (text.trim() === '' || this.lines.at(-1) === text || text.startsWith(' ')) return;
    this.lines.push(text);
    this.times.push(now);
    this.unsaved++;
  }

  /** Adds the lines of a history file that haven't been read yet. A line `#SECONDS` gives the time of the next. */
  read(text: string, now: Micros): void {
    const unread = text.startsWith(this.file) ? text.slice(this.file.length) : text;
    for (const [, seconds, line = ''] of unread.matchAll(/^(?:#(\d+)\n)?(.+)/gm)) {
      const at = this.lines.length - this.unsaved;
      this.lines.splice(at, 0, line);
      this.times.splice(at, 0, seconds === undefined ? now : Number(seconds) * second);
    }
    this.file = text;
  }

  remove(start: number, count: number): void {
    const saved = this.lines.length - this.unsaved;
    this.lines.splice(start, count);
    this.unsaved -= this.times.splice(start, count).filter((_, i) => start + i >= saved).length;
  }
}
