import type { Process } from '../host/index.ts';
import { BadConfiguration, find, type Directive } from './nginx-config.ts';
import { isReadOnly } from './read-only.ts';

/** The directories for temporary files in the official images, by the directive that moves them. */
const temporary = {
  client_body_temp_path: 'client_temp',
  proxy_temp_path: 'proxy_temp',
  fastcgi_temp_path: 'fastcgi_temp',
  uwsgi_temp_path: 'uwsgi_temp',
  scgi_temp_path: 'scgi_temp',
};

/** The images moved the pid file with 1.27.4. */
function usualPidFile(version: string): string {
  const [, minor = 0, patch = 0] = version.split('.').map(Number);
  return minor > 27 || (minor === 27 && patch >= 4) ? '/run/nginx.pid' : '/var/run/nginx.pid';
}

/** Checks that nginx can create its temporary directories and its pid file. Throws BadConfiguration. */
export function checkWrites(self: Process, directives: readonly Directive[], version: string): void {
  const refused = (call: string, path: string): Error =>
    new BadConfiguration(`${call}() "${path}" failed (30: Read-only file system)`);
  const absolute = (path: string): string => (path.startsWith('/') ? path : `/etc/nginx/${path}`);
  const http = find('http', directives)?.block;
  for (const [name, folder] of http ? Object.entries(temporary) : []) {
    const path = absolute(find(name, http ?? [])?.args[0] ?? `/var/cache/nginx/${folder}`);
    if (!self.space.files.exists(path) && isReadOnly(self, path)) throw refused('mkdir', path);
  }
  const pid = absolute(find('pid', directives)?.args[0] ?? usualPidFile(version));
  if (isReadOnly(self, pid)) throw refused('open', pid);
}
