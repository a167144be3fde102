import { load, run, type Part } from '../../../src/emulator/sim/index.ts';
import { hostOf, terminalOf } from '../../../src/lab/script/tabs.ts';
import type { Input, LabHeader, View } from '../../../src/lab/index.ts';
import { Lab } from '../../../src/lab/lab.ts';

type HostView = View['hosts'][string];

/** Microseconds that a shell takes to start, and to run a command. */
const [startTime, commandTime] = [3000, 20_000];

/**
 * A lab whose hosts know only `sleep` and `docker volume create`. Its clock, script and replay are the real ones. Booting
 * real hosts for every run would take most of the simulation's time.
 */
export class ModelLab extends Lab {
  #hosts: View['hosts'];
  readonly #emptyView = super.view();
  /** The unfinished line of each open terminal. */
  readonly #typed = new Map<string, string>();
  readonly #codeOf: (program: string) => Part<unknown>;
  #commandCount = 0;
  #hasNews = false;

  /** @param codeOf gives the part that a program loads before it runs */
  constructor(header: LabHeader, codeOf: (program: string) => Part<unknown>) {
    super({ ...header, topology: { hosts: [] } }, { images: [], publishes: false });
    this.#codeOf = codeOf;
    const hostViewOf = (name: string) => ({ name, powered: true, volumes: [] }) as Partial<HostView> as HostView;
    this.#hosts = Object.fromEntries(header.topology.hosts.map(({ name }) => [name, hostViewOf(name)]));
    this.output.subscribe((message) => {
      if (message.type === 'script.line') this.cluster.clock.soon(() => this.#apply(message.line.input));
    });
  }

  override view(): View {
    return { ...this.#emptyView, hosts: this.#hosts, clock: { ...this.#emptyView.clock, now: this.now } };
  }

  /** Like the real one, it only shows the end of an instant. The base class also calls this while it's being made. */
  override publish(): void {
    if (!(#hasNews in this) || !this.#hasNews) return;
    this.#hasNews = false;
    this.output.emit({ type: 'view', view: this.view() });
  }

  #apply(input: Input): void {
    if (input.type === 'terminal.open') this.#login(input.terminal);
    else if (input.type === 'terminal.input') this.#type(input.terminal, input.data);
    else if (input.type === 'exec')
      this.#run(input.host, input.command, (exit) => {
        this.output.emit({ type: 'exec.done', id: input.id, stdout: '', stderr: '', exit });
      });
    else if (input.type === 'power' && input.on !== this.#hosts[input.host]!.powered) {
      this.#change(input.host, { powered: input.on });
      if (this.#typed.has(terminalOf(input.host))) this.#login(terminalOf(input.host));
    }
  }

  #login(terminal: string): void {
    this.#typed.set(terminal, '');
    this.cluster.clock.after(startTime, () => this.#print(terminal, '$ '));
  }

  #type(terminal: string, data: string): void {
    const [host, before] = [hostOf(terminal), this.#typed.get(terminal)];
    if (before === undefined || !this.#hosts[host]!.powered) return;
    const keys = before + data;
    this.#print(terminal, data);
    this.#typed.set(terminal, keys.endsWith('\r') ? '' : keys);
    if (!keys.endsWith('\r')) return;
    const [id, text] = [this.#commandCount++, keys.slice(keys.lastIndexOf('\x15') + 1, -1)];
    this.output.emit({ type: 'command', id, at: this.now, terminal, host, text, keys });
    this.#run(host, text, (exit) => {
      this.output.emit({ type: 'command.done', id, at: this.now, exit });
      this.#print(terminal, '\n$ ');
    });
  }

  #run(host: string, command: string, onExit: (status: number) => void): void {
    const seconds = Number(/^sleep (\d+)/.exec(command)?.[1] ?? 0);
    const volume = /^docker volume create (\w+)/.exec(command)?.[1];
    const { clock } = this.cluster;
    const finish = (): void => {
      const { powered, volumes } = this.#hosts[host]!;
      if (powered && volume !== undefined) this.#change(host, { volumes: [...volumes, volume] });
      onExit(powered ? 0 : 255);
    };
    run(clock, load(this.#codeOf(command.split(' ')[0]!)), ({ ok }) => {
      if (ok) clock.after(commandTime + seconds * 1_000_000, finish);
      else onExit(70);
    });
  }

  #print(terminal: string, data: string): void {
    if (this.#hosts[hostOf(terminal)]!.powered) this.output.emit({ type: 'terminal.output', terminal, data });
  }

  #change(host: string, change: Partial<HostView>): void {
    this.#hosts = { ...this.#hosts, [host]: { ...this.#hosts[host]!, ...change } };
    this.#hasNews = true;
  }
}
