import { signal } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import { readFile, readFolder, writeFile } from '../../../client/files.ts';
import type { Text } from '../../../i18n/text.ts';
import { runsDocker } from '../../../shell/invocations.ts';
import { namesFile } from './yaml-fault.ts';
import { fill, type Messages } from '../../words/index.ts';
import type { Announcer } from '../accessibility/announcer.ts';
import type { Layout } from '../layout.ts';
import type { FinishedCommand } from '../terminal/transcript.ts';

export interface HostFile {
  readonly host: string;
  readonly path: string;
}

export interface OpenFile extends HostFile {
  /** The file as it is on the host; undefined if it does not exist yet. */
  readonly content: string | undefined;
}

export interface Edits extends HostFile {
  readonly text: string;
  /** The file's content when the edits began. */
  readonly from: string | undefined;
}

export const keyOf = ({ host, path }: HostFile): string => `${host}:${path}`;
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** Milliseconds between two reads of the open file while the lab changes. */
const refreshInterval = 500;

/**
 * The state of the editor, which shows one file of one host at a time. Saving is an input to the lab like any other.
 * Unsaved edits exist only in the page, and stay when the learner chooses another file or the lab starts over.
 */
export class Editor {
  readonly opened = signal<OpenFile | undefined>(undefined);
  /** Unsaved edits, by `keyOf`. */
  readonly unsaved = signal<ReadonlyMap<string, Edits>>(new Map());
  /** The last attempt to save did not change the file. */
  readonly wasRefused = signal(false);
  /** The directory whose files are listed beside the text. */
  readonly folder = signal<HostFile & { readonly names: readonly string[] }>({ host: '', path: '', names: [] });
  readonly #lab: LabController;
  readonly #layout: Layout;
  readonly #announcer: Announcer;
  readonly #t: () => Messages;
  #wanted: HostFile | undefined;
  #isRefreshScheduled = false;

  constructor(lab: LabController, layout: Layout, announcer: Announcer, t: () => Messages) {
    this.#lab = lab;
    this.#layout = layout;
    this.#announcer = announcer;
    this.#t = t;
    lab.eachRun((run) => {
      run.on('view', () => this.#refreshSoon());
      run.on('ready', () => this.#refreshSoon());
    });
  }

  /** The unsaved edits of the open file. */
  get edits(): Edits | undefined {
    return this.opened.value && this.unsaved.value.get(keyOf(this.opened.value));
  }

  /** Whether the file has changed on the host since the edits began. */
  get isOutdated(): boolean {
    return this.edits !== undefined && this.edits.from !== this.opened.value?.content;
  }

  /**
   * Opens a file of a host, or starts a new one. Relative paths start at /root.
   * @param proposed becomes the file's unsaved text, unless the learner has edits of their own there
   */
  open(host: string, name: string, proposed?: string): void {
    this.#layout.upperView.value = 'editor';
    this.#layout.showView('map');
    if (name === '') return;
    const path = name.startsWith('/') ? name : `/root/${name}`;
    if (path.endsWith('/')) return this.showFolder(host, path.slice(0, -1) || '/');
    const wanted = (this.#wanted = { host, path });
    this.wasRefused.value = false;
    void this.#readFile(wanted).then(() => {
      const file = this.opened.value;
      if (proposed !== undefined && file && keyOf(file) === keyOf(wanted) && !this.edits) this.edit(proposed);
    });
    this.showFolder(host, parentOf(path));
  }

  /** Lists a directory beside the text. A path that ends with `..` names the parent directory. */
  showFolder(host: string, name: string): void {
    const folder = { host, path: name.endsWith('/..') ? parentOf(parentOf(name)) : name };
    if (keyOf(folder) !== keyOf(this.folder.value)) this.folder.value = { ...folder, names: [] };
    void this.#readFolder(folder);
  }

  /** Takes the learner's changes to the text of the open file. */
  edit(text: string): void {
    const file = this.opened.value;
    if (!file) return;
    this.wasRefused.value = false;
    const { host, path, content } = file;
    const from = this.edits ? this.edits.from : content;
    this.#setEdits(file, text === (content ?? '') ? undefined : { host, path, text, from });
  }

  discard(): void {
    if (this.opened.value) this.#setEdits(this.opened.value, undefined);
  }

  /** Writes the edits to the host's file. They stay until the host has them. */
  async save(): Promise<void> {
    const { edits } = this;
    if (!edits) return;
    const { host, path, text } = edits;
    const file = await writeFile(this.#lab, host, path, text);
    if (!file) return;
    this.wasRefused.value = file.content !== text;
    if (!this.wasRefused.value) {
      this.#announcer.say(fill(this.#t().saved, { path, host }));
      // The learner may have gone on typing.
      const later = this.unsaved.value.get(keyOf(file));
      if (later) this.#setEdits(file, { ...later, from: text });
    }
    this.#show(file);
  }

  /** A tip for a command that has read a file with unsaved edits. */
  adviceOn({ host, command }: FinishedCommand): Text | undefined {
    if (!runsDocker(command, 'stack deploy', 'stack config', 'compose')) return undefined;
    const file = [...this.unsaved.value.values()].find((each) => each.host === host && namesFile(command, each.path));
    const tip = file && fill(this.#t().readsSaved, { path: file.path });
    return tip === undefined ? undefined : { ko: tip, en: tip };
  }

  #setEdits(file: HostFile, edits: Edits | undefined): void {
    const next = new Map(this.unsaved.value);
    if (edits) next.set(keyOf(file), edits);
    else next.delete(keyOf(file));
    this.unsaved.value = next;
  }

  #show({ host, path, content }: OpenFile): void {
    const file = { host, path, content };
    const [key, shown] = [keyOf(file), this.opened.value];
    if (content !== undefined && this.unsaved.value.get(key)?.text === content) this.#setEdits(file, undefined);
    if (!this.#wanted || keyOf(this.#wanted) !== key) return;
    if (!shown || keyOf(shown) !== key || shown.content !== content) this.opened.value = file;
  }

  async #readFile({ host, path }: HostFile): Promise<void> {
    const file = await readFile(this.#lab, host, path);
    if (file) this.#show(file);
  }

  async #readFolder({ host, path }: HostFile): Promise<void> {
    const answer = await readFolder(this.#lab, host, path);
    const [names, shown] = [answer?.names ?? [], this.folder.value];
    if (answer && keyOf(shown) === keyOf(answer) && shown.names.join('\n') !== names.join('\n'))
      this.folder.value = { host, path, names };
  }

  /** Reads the file and the directory again, because commands change them, and another run has other ones. */
  #refreshSoon(): void {
    if (this.#isRefreshScheduled) return;
    this.#isRefreshScheduled = true;
    setTimeout(() => {
      this.#isRefreshScheduled = false;
      if (this.#layout.upperView.value !== 'editor' || !this.#lab.isReady) return;
      if (this.#wanted) void this.#readFile(this.#wanted);
      if (this.folder.value.host !== '') void this.#readFolder(this.folder.value);
    }, refreshInterval);
  }
}
