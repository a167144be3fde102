import { runCommand, type Lab } from '../lab/index.ts';

/* Tells which services of a lab run, and of the others why they do not. */

/** Runs a line on a manager. */
export type Run = (line: string) => ReturnType<typeof runCommand>;

/**
 * The services without their wanted number of tasks. A service whose tasks have completed, and are not restarted,
 * counts as complete.
 */
export async function notUp(run: Run): Promise<string[]> {
  const { stdout } = await run("docker service ls --format '{{.Name}} {{.Mode}} {{.Replicas}}'");
  const left: string[] = [];
  for (const line of stdout.split('\n')) {
    const [, name = '', mode = '', running = '', wanted = ''] = /^(\S+) (\D+) (\d+)\/(\d+)/.exec(line) ?? [];
    const isShort = Number(running) < Number(wanted);
    if (!isShort && mode !== 'global') continue;
    const { stdout: states } = await run(`docker service ps ${name} --format '{{.DesiredState}} {{.CurrentState}}'`);
    const last = states.split('\n').filter((each) => each !== '');
    const isComplete = last.length > 0 && last.every((each) => each.startsWith('Shutdown Complete'));
    // A global service whose tasks all wait for their restart shows 0/0.
    if (isShort ? !isComplete : last.some((each) => each.startsWith('Ready'))) left.push(name);
  }
  return left;
}

/** Whether waiting cannot help one of the services, because its image does not exist. */
export async function isLost(lab: Lab, run: Run, names: readonly string[]): Promise<boolean> {
  for (const name of names) if (/No such image/.test(await lastWord(lab, run, name))) return true;
  return false;
}

/**
 * The output of a service's health check. If a server ends without an error after a failed check, as nginx does,
 * `docker service ps` shows no reason.
 */
async function failedCheck(lab: Lab, name: string): Promise<string | undefined> {
  const ids = `docker ps -aq -f health=unhealthy -f label=com.docker.swarm.service.name=${name}`;
  const format = '{{range .State.Health.Log}}{{if .ExitCode}}{{println .ExitCode .Output}}{{end}}{{end}}';
  for (const host of lab.cluster.machines.keys()) {
    const { stdout } = await runCommand(lab, host, `for id in $(${ids}); do docker inspect -f '${format}' $id; done`);
    const last =
      stdout
        .trim()
        .split(/\n(?=-?\d+ )/)
        .at(-1) ?? '';
    const [, code, said = ''] = /^(-?\d+)(?: ([^]*))?$/.exec(last) ?? [];
    if (code !== undefined)
      return `unhealthy container (${said.trim().split('\n').at(-1) || `its check ends with ${code}`})`;
  }
  return undefined;
}

/** The states and errors of a service's tasks in `docker service ps`. */
export async function lastWord(lab: Lab, run: Run, name: string): Promise<string> {
  const format = "'{{.CurrentState}}\t{{.Error}}'";
  const { stdout } = await run(`docker service ps --no-trunc ${name} --format ${format}`);
  const lines = stdout.split('\n').map((line) => line.split('\t'));
  const [state = 'no task'] = lines[0] ?? [];
  const error = lines.map(([, text]) => text).find((text) => text);
  if (error === undefined) return `${name}: ${(await failedCheck(lab, name)) ?? state}`;
  if (!/non-zero exit/.test(error)) return `${name}: ${error}`;
  const { stdout: out, stderr: err } = await run(`docker service logs --raw --tail 30 ${name}`);
  const said = `${out}\n${err}`.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('Swarmbox '));
  const reason = said.find((line) => /error|fatal|emerg|not found|no such|does not/i.test(line)) ?? said.at(-1);
  return `${name}: ${error}${reason === undefined ? '' : ` (${reason.trim()})`}`;
}
