import type { Process, Program } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { baseOf } from '../shared/about.ts';
import { byVersion, filesIn, isExecutable, runScript } from '../shared/start-files.ts';
import { packaged, START_FOLDER, startScripts } from './files.ts';
import { whyUnwritable } from './writes.ts';

/* What the image's `/docker-entrypoint.sh` does before it starts nginx. */

function* listenOnIpv6(self: Process): Co<void> {
  const { files } = self.space;
  const conf = '/etc/nginx/conf.d/default.conf';
  const say = (...lines: string[]): Co<void> =>
    self.print(lines.map((line) => `${startScripts.ipv6}: info: ${line}\n`).join(''));
  if (!files.exists(conf)) return yield* say(`${conf} is not a file or does not exist`);
  const isPackaged = files.readFile(conf) === packaged;
  if (whyUnwritable(self, conf)) return yield* say(`can not modify ${conf} (read-only file system?)`);
  yield* say(
    `Getting the checksum of ${conf}`,
    isPackaged ? `Enabled listen on IPv6 in ${conf}` : `${conf} differs from the packaged version`,
  );
}

/** Writes the configuration files from templates, with the values of variables (models 20-envsubst-on-templates.sh). */
function* fillTemplates(self: Process): Co<void> {
  const { files } = self.space;
  const folder = self.env.get('NGINX_ENVSUBST_TEMPLATE_DIR') ?? '/etc/nginx/templates';
  const suffix = self.env.get('NGINX_ENVSUBST_TEMPLATE_SUFFIX') ?? '.template';
  const target = self.env.get('NGINX_ENVSUBST_OUTPUT_DIR') ?? '/etc/nginx/conf.d';
  const filter = new RegExp(self.env.get('NGINX_ENVSUBST_FILTER') ?? '');
  if (files.exists(folder) && whyUnwritable(self, target))
    return yield* self.print(`20-envsubst-on-templates.sh: ERROR: ${folder} exists, but ${target} is not writable\n`);
  for (const path of filesIn(self, folder).filter((name) => name.endsWith(suffix))) {
    const output = `${target}/${path.slice(folder.length + 1, -suffix.length)}`;
    yield* self.print(`20-envsubst-on-templates.sh: Running envsubst on ${path} to ${output}\n`);
    const filled = files.readFile(path).replace(/\$(?:\{(\w+)\}|(\w+))/g, (whole, braced?: string, plain?: string) => {
      const name = braced ?? plain ?? '';
      return self.env.has(name) && filter.test(name) ? (self.env.get(name) ?? '') : whole;
    });
    files.writeFile(output, filled, { parents: true });
  }
}

/** Runs one of the image's own scripts. The other two only act if a variable tells them to, which isn't emulated. */
function* runOwn(self: Process, name: string): Co<void> {
  if (name === startScripts.ipv6) yield* listenOnIpv6(self);
  if (name === startScripts.templates) yield* fillTemplates(self);
}

/** One of the image's own scripts, when somebody runs it by hand. */
export const startScript: Program = function* (self) {
  yield* runOwn(self, baseOf(self.argv[0] ?? ''));
  return 0;
};

/** Runs the image's own scripts, and those that users have added. Returns the status of the first one that fails. */
export function* prepare(self: Process): Co<number> {
  const { files } = self.space;
  const say = (...lines: string[]): Co<void> =>
    self.print(lines.map((line) => `/docker-entrypoint.sh: ${line}\n`).join(''));
  const own = Object.values(startScripts).map((name) => `${START_FOLDER}/${name}`);
  // In older scripts, the image's own can't be removed or replaced.
  const permanent = self.host.olderRules?.has('servers are lenient') ? own : [];
  const paths = [...new Set([...filesIn(self, START_FOLDER), ...permanent])].sort(byVersion);
  if (paths.length === 0) {
    yield* say(`No files found in ${START_FOLDER}/, skipping configuration`);
    return 0;
  }
  yield* say(
    `${START_FOLDER}/ is not empty, will attempt to perform configuration`,
    `Looking for shell scripts in ${START_FOLDER}/`,
  );
  for (const path of paths) {
    const isScript = /\.(env)?sh$/.test(path);
    if (!permanent.includes(path) && (!isScript || !isExecutable(self, path))) {
      yield* say(`Ignoring ${path}${isScript ? ', not executable' : ''}`);
      continue;
    }
    yield* say(`${path.endsWith('.envsh') ? 'Sourcing' : 'Launching'} ${path}`);
    if (permanent.includes(path) || (own.includes(path) && files.program(path))) yield* runOwn(self, baseOf(path));
    else {
      const status = yield* runScript(self, path);
      if (status !== 0) return status;
    }
  }
  yield* say('Configuration complete; ready for start up');
  return 0;
}
