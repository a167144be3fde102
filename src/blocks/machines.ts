import { leadingDocker } from '../shell/invocations.ts';
import { commandsOf, filesOf, joined, type Page } from './commands.ts';
import { readBlocks, type Block, type BlockCommand, type BlockSource } from './page.ts';

/*
 * Some pages have no servers. Their nodes are the terminals of Play with Docker, or containers with Docker in them. The lab's
 * hosts take their place.
 */

/** What comes before a command for a container. It captures the container's name. */
const exec = /(?:sudo +)?docker(?:[ -]compose| +container)? +exec(?: +-[itT]+)* +([a-z][\w-]*) +/g;
const swarmCommandInside = new RegExp(`${exec.source}docker +(?:swarm|node|service|stack) `, 'g');

const namesIn = (text: string, pattern: RegExp): string[] =>
  [...joined(text).matchAll(pattern)].map(([, name]) => name!);
const promptOf = (host: string): string => `[${host}]$`;
const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/**
 * Gives a command for one of the containers to the host of the same name.
 * @param files the paths that the page saves. The containers have them in a mounted folder
 */
function onHost(command: BlockCommand, containers: readonly string[], files: readonly string[]): BlockCommand {
  const written = command.text;
  const { name: action, operands = [] } = leadingDocker(written, 'stop', 'start', 'restart') ?? {};
  const stopped = operands.join(' ');
  if (containers.includes(stopped))
    return { ...command, written, prompt: promptOf(stopped), text: `systemctl ${action!} docker` };
  const [host, ...others] = new Set(namesIn(written, exec).filter((name) => containers.includes(name)));
  if (host === undefined || others.length > 0) return command;
  const text = joined(written)
    .replace(exec, (all, name: string) => (name === host ? '' : all))
    .replace(/\S+\.ya?ml\b/g, (path) => files.find((file) => baseName(file) === baseName(path)) ?? path);
  const opensShell = /^(?:\/bin\/)?(?:ba|a)?sh$/.test(text);
  return { ...command, written, ...(opensShell ? { text: `ssh ${host}` } : { text, prompt: promptOf(host) }) };
}

/** The blocks of a page as they run in a lab. */
export function readPage(sources: readonly BlockSource[]): Page {
  const page = readBlocks(sources);
  const containers = commandsOf(page).flatMap(({ text }) => namesIn(text, swarmCommandInside));
  const files = filesOf(page).map(({ path }) => path);
  return page.map((block, i): Block | undefined => {
    const [, terminal] = /^term(\d)$/.exec(sources[i]!.language) ?? [];
    const adapt = (command: BlockCommand): BlockCommand =>
      terminal
        ? { ...command, prompt: command.prompt || promptOf(`node${terminal}`) }
        : onHost(command, containers, files);
    return block && { ...block, commands: block.commands.map(adapt) };
  });
}
