import { hostForFile, targetsOf, type Situation } from '../../blocks/choose-host.ts';
import { createsSwarm, joinsSwarm, loginTarget, showsFailure, type Page } from '../../blocks/commands.ts';
import { fill } from '../../blocks/fill.ts';
import { isContainerPrompt } from '../../blocks/host-names.ts';
import type { MarkdownBlock } from '../../blocks/markdown/find-blocks.ts';
import { readPage } from '../../blocks/machines.ts';
import { missingSwarm } from '../../blocks/missing-swarm.ts';
import { optionNames, readOptions, type Block, type BlockCommand } from '../../blocks/page.ts';
import { placeholdersIn } from '../../blocks/placeholders.ts';
import { announcesFailure, isDiscouraged, isOptional } from '../../blocks/prose.ts';
import { foreignIds } from '../../blocks/sample-objects.ts';
import type { Topology } from '../../lab/index.ts';
import { shownLine } from '../../lessons/model/actions.ts';
import type { DocumentNode } from '../../lessons/model/document.ts';
import { commandToSave } from '../../shell/file-command.ts';
import { suggest } from '../../text/nearest.ts';
import { listing, onOneLine, splitBlock } from '../text/code-block.ts';
import type { BlockFacts, MdxFile } from '../text/mdx-file.ts';
import { leadingDocker } from '../../shell/invocations.ts';
import { ExpectedCluster } from './expected-cluster.ts';

function opensContainerShell(text: string): boolean {
  const docker = leadingDocker(text, 'exec', 'run');
  return !!docker?.has('-i', '--interactive') && /^(?:\/bin\/)?(?:ba|a)?sh$/.test(docker.process.at(-1) ?? '');
}

/**
 * Turns the code blocks of a page in plain Markdown into commands, by the rules of Run buttons on other sites. Those look
 * at the reader's lab, but a lesson's commands are fixed, so they follow what the page would do to the cluster.
 */
export class MarkdownCommands {
  /** What to show in place of each block, by the line on which it begins. */
  readonly nodes = new Map<number, DocumentNode[]>();
  readonly #file: MdxFile;
  readonly #page: Page;
  readonly #cluster: ExpectedCluster;
  readonly #firstHost: string;
  /** The last command with its host. A page often repeats a template as an example. */
  #last = '';

  constructor(file: MdxFile, sources: readonly MarkdownBlock[], start: Topology) {
    this.#file = file;
    this.#page = readPage(sources);
    this.#cluster = new ExpectedCluster(start);
    this.#firstHost = start.hosts[0]!.name;
    for (const [i, source] of sources.entries()) {
      if (source.language === 'mermaid')
        file.warn(source.nodeLine, 'A diagram is shown as its source. Use a picture instead.');
      this.nodes.set(source.nodeLine, this.#read(source, this.#page[i]));
      for (const name of Object.keys(readOptions(source.options)))
        if (!optionNames.some((known) => known === name))
          file.source.report(source.nodeLine, `A block has no option "${name}". ${suggest(name, optionNames)}`);
    }
  }

  get #situation(): Situation {
    const { view, place } = this.#cluster;
    return { page: this.#page, view, places: place ? [place] : [] };
  }

  #read({ text, language, start, nodeLine }: MarkdownBlock, block: Block | undefined): DocumentNode[] {
    if (!block) return [listing(text, language)];
    if (isDiscouraged(block)) {
      this.#file.warn(nodeLine, 'This block has no Run button, because the sentence before it says not to run it.');
      return [listing(text, language)];
    }
    const host = block.options.host ?? hostForFile(block, this.#situation);
    if (block.file)
      return [...this.#leaveContainer(start), this.#button(commandToSave(block.file), host, { line: start })];
    return splitBlock(text, block.commands, (command) => {
      const line = start + command.line + 1;
      return [...this.#missingSwarm(command, line), ...this.#command(command, block, line)];
    });
  }

  /** The commands that the page leaves to its prose, such as joining the second worker. */
  #missingSwarm(command: BlockCommand, line: number): DocumentNode[] {
    const cluster = this.#cluster;
    const missing = missingSwarm(command, this.#page, cluster.view, cluster);
    if (!missing || (missing.isNew && cluster.hadSwarm)) return [];
    const { name, address } = missing.manager;
    const commands = [
      ...(missing.isNew ? [{ host: name, text: `docker swarm init --advertise-addr ${address}` }] : []),
      ...missing.joins.map(({ host, role }) => ({
        host,
        text: `docker swarm join --token {${role}-token} ${address}:2377`,
      })),
    ];
    for (const { host, text } of commands) cluster.follow(text, host);
    return commands.map(({ host, text }) => this.#button(text, host, { line }));
  }

  #command(command: BlockCommand, block: Block, line: number): DocumentNode[] {
    const cluster = this.#cluster;
    const fails = block.options.fails !== undefined || showsFailure(command) || announcesFailure(block);
    const facts = { line, fails, isOptional: isOptional(block, command) };
    return targetsOf(command, block, this.#situation).flatMap(({ host, isInContainer }): DocumentNode[] => {
      const { text: filled } = fill({ command, page: this.#page, view: cluster.view, host });
      const text = command.file ? commandToSave(command.file) : onOneLine(filled);
      const isExit = /^(?:exit|logout)\b/.test(text);
      if (isInContainer && isExit) return this.#leaveContainer(line);
      if (isInContainer) return [this.#button(text, host, { ...facts, isInContainer })];
      const before = this.#leaveContainer(line);

      // Each host has a tab, so nobody needs to log in or out.
      const login = text.endsWith(loginTarget(text) ?? '\n') ? cluster.loginHost(text) : undefined;
      if (login !== undefined) cluster.enter(login, false);
      if (isExit) cluster.place = undefined;
      const unknown = [...placeholdersIn(text.replace(/\{\w+-token\}/g, 'T')), ...foreignIds(text, cluster.view)];
      const isRepeated = (createsSwarm(text) || joinsSwarm(text)) && this.#last === `${host} ${text}`;
      if (login !== undefined || isExit || unknown.length > 0 || isRepeated || isContainerPrompt(command.prompt))
        return [...before, listing(unknown.length > 0 ? shownLine(text) : command.text)];

      this.#last = `${host} ${text}`;
      cluster.follow(text, host);
      if (opensContainerShell(text)) cluster.enter(host, true);
      return [...before, this.#button(text, block.options.host ?? host, facts)];
    });
  }

  /** Pages often leave it to the reader to get out of a container. */
  #leaveContainer(line: number): DocumentNode[] {
    const { place } = this.#cluster;
    if (!place?.isInContainer) return [];
    this.#cluster.place = undefined;
    return [this.#button('exit', place.host, { line, isInContainer: true })];
  }

  #button(line: string, host: string, facts: BlockFacts): DocumentNode {
    return this.#file.note({ type: 'command', line, ...(host !== this.#firstHost && { host }) }, facts);
  }
}
