import { advanceTo, runCommand, type Lab } from '../../../../lab/index.ts';
import { quoted } from '../../../../shell/shell-word.ts';

/* Writes files on all hosts of a lab, as inputs of its script. */

/** The folder of the stack file in a lab. */
export const folder = '/root/stack';

export const filesOf = (lab: Lab, host: string) => lab.cluster.machines.get(host)?.host.root.files;

/**
 * Writes a file on every host, unless it exists. By default, scripts are executable.
 *
 * @param replace writes it over a file with another content too
 */
export async function write(
  lab: Lab,
  path: string,
  content: string,
  mode = content.startsWith('#!') ? 0o755 : 0o644,
  replace = false,
): Promise<void> {
  for (const host of lab.cluster.machines.keys()) {
    const files = filesOf(lab, host);
    if (!files || (files.exists(path) && !(replace && lab.file(host, path) !== content))) continue;
    lab.input({ type: 'file.write', host, path, content });
    await advanceTo(lab, lab.now);
    if (mode !== 0o644) await runCommand(lab, host, `chmod ${mode.toString(8)} ${quoted(path)}`);
  }
}

/** Makes a folder on every host, unless it exists. */
export async function makeFolder(lab: Lab, path: string): Promise<void> {
  for (const host of lab.cluster.machines.keys())
    if (filesOf(lab, host)?.exists(path) === false) await runCommand(lab, host, `mkdir -p ${quoted(path)}`);
}
