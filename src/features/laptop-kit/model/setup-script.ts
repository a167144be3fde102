import type { HostSpec } from '../../../lab/index.ts';
import { quoted, shellWord } from '../../../shell/shell-word.ts';
import { helpersFile, lessonsFolder, linkCommand, scriptCommand } from './kit.ts';
import type { Operation } from './operations.ts';

/* Writes operations as a shell script. Its functions are in `build/helpers.sh`. */

export interface KitFile {
  /** From the lessons' folder. */
  readonly path: string;
  readonly content: string;
}

/** A script that prepares a lesson or a step. */
export interface Setup {
  /** What runs it from the laptop. */
  readonly command: string;
  /** Whether it stops to have the learner switch a host off or on. */
  readonly asksForPower: boolean;
  /** The script, followed by the files that it copies to the hosts, and the conditions that it waits for. */
  readonly files: readonly KitFile[];
}

interface Source {
  /** From the lessons' folder. */
  readonly folder: string;
  /** Completes "Prepares …". */
  readonly subject: string;
  readonly hosts: readonly HostSpec[];
  /** The hosts that have power when it begins. */
  readonly powered: readonly string[];
  /**
   * For a step: its lesson, and the command that must have set that up, if there was anything to do. Without this, it begins a
   * lesson, on hosts that mustn't be in a swarm yet.
   */
  readonly after?: { readonly lesson: string; readonly command: string | undefined };
  readonly operations: readonly Operation[];
}

/** A command as one word, in which only the script's own variables are expanded. */
function word(command: string, variables: readonly string[] = []): string {
  const isVariable = (text: string): boolean => variables.includes(text.slice(1));
  const special = /\$\w*|["`\\]/g;
  if (!command.includes("'") && !command.match(special)?.some(isVariable)) return quoted(command);
  return `"${command.replace(special, (text) => (isVariable(text) ? text : `\\${text}`))}"`;
}

/** The name of a file beside the script. */
const nameOf = (path: string): string => path.replace(/^\/(root\/)?/, '');

type Wait = Extract<Operation, { kind: 'until' }>;

const goalOf = ({ goal, cmd }: Wait): string => goal?.replaceAll('`', '') ?? cmd;

/** The tests behind a script's waits. They're long, so they have a file of their own. */
function conditionsScript(waits: readonly Wait[]): string {
  const cases = waits.map((wait) => `  ${quoted(goalOf(wait))})\n    ${wait.cmd}\n    ;;`);
  return [
    '#!/bin/bash',
    '# Tests one of the conditions that setup.sh waits for.',
    'case "$1" in',
    ...new Set(cases),
    '  *) exit 2 ;;',
    'esac\n',
  ].join('\n');
}

function linesOf(operation: Operation, hosts: readonly HostSpec[], variables: readonly string[]): string[] {
  const addressOf = (host: string): string => hosts.find(({ name }) => name === host)!.address;
  const { host } = operation;
  switch (operation.kind) {
    case 'swarm': {
      const [first = '', ...others] = operation.hosts;
      const joins = others.map((each) => `join_swarm ${each} ${each.includes('manager') ? 'manager' : 'worker'}`);
      return [`create_swarm ${first} ${addressOf(first)}`, ...joins, ''];
    }
    case 'cmd':
      return [`on ${host} ${word(operation.cmd, variables)}`];
    case 'capture':
      return [`${operation.var}=$(output_of ${host} ${word(operation.cmd)}) || exit`];
    case 'until':
      return [`wait_until ${host} ${quoted(goalOf(operation))}`];
    case 'sleep':
      return [`pause ${operation.seconds}`];
    case 'file':
      return [`copy ${shellWord(nameOf(operation.path))} ${host} ${shellWord(operation.path)}`];
    case 'machine': {
      const { action } = operation;
      const [target = '', other = ''] = operation.target.split(' ');
      if (action === 'powerup' || action === 'powerdown')
        return [`power_${action === 'powerup' ? 'on' : 'off'} ${target}`];
      if (action === 'start' || action === 'stop') return [`on ${target} 'systemctl ${action} docker'`];
      if (action === 'mtu') throw new Error("The kit can't limit the size of packets.");
      // As in the emulator, mending a link that is whole does nothing.
      const command = linkCommand(addressOf(other), action === 'cut');
      return [`on ${target} ${word(action === 'cut' ? command : `{ ${command}; } 2> /dev/null || true`)}`];
    }
  }
}

/** @throws Error if two of its files would have the same name, or if no host has power throughout */
export function setupOf({ folder, subject, hosts, powered, after, operations }: Source): Setup {
  const switched = operations.flatMap((each) =>
    each.kind === 'machine' && (each.action === 'powerup' || each.action === 'powerdown') ? each.target : [],
  );
  const host = powered.find((each) => !switched.includes(each));
  if (host === undefined) throw new Error(`${folder}: no host stays on to run the set-up.`);
  const path = `${folder}/setup.sh`;
  const command = scriptCommand(host, path);
  const variables = operations.flatMap((each) => (each.kind === 'capture' ? each.var : []));
  const lines = [
    '#!/bin/bash',
    `# Prepares ${subject}. In the kit's folder on your laptop, run:`,
    `#   ${command}`,
    `source /${lessonsFolder}/${helpersFile} 2> /dev/null || { echo 'This script runs on a host: ${command}' >&2; exit 1; }`,
    '',
    ...(after ? [] : [`expect_fresh ${powered.join(' ')}`, `begin_lesson ${powered.join(' ')}`]),
    ...(after?.command ? [`expect_lesson ${after.lesson} ${quoted(after.command)}`] : []),
    ...(after ? ['begin_step "$1"'] : []),
    ...operations.flatMap((each) => linesOf(each, hosts, variables)),
    'finish',
  ];
  const copied = operations.flatMap((each) =>
    each.kind === 'file' ? { path: `${folder}/${nameOf(each.path)}`, content: each.content } : [],
  );
  const files = new Map([[path, `${lines.join('\n')}\n`]]);
  const waits = operations.filter((each) => each.kind === 'until');
  const conditions = waits.length > 0 ? [{ path: `${folder}/conditions.sh`, content: conditionsScript(waits) }] : [];
  for (const file of [...copied, ...conditions]) {
    if ((files.get(file.path) ?? file.content) !== file.content) throw new Error(`Two files are named ${file.path}.`);
    files.set(file.path, file.content);
  }
  return {
    command,
    asksForPower: switched.length > 0,
    files: [...files].map(([name, content]) => ({ path: name, content })),
  };
}
