import type { Process } from '../../host/index.ts';
import { BadConfiguration, find, type Directive } from './config.ts';
import { isReadOnly } from '../shared/read-only.ts';
import { permits } from '../../host/process/execute.ts';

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

/** The error that creating or writing a path would give, as nginx prints it. /var/run stands for /run too. */
export function whyUnwritable(self: Process, path: string): string | undefined {
  if (isReadOnly(self, path)) return '30: Read-only file system';
  const { files } = self.space;
  const mayWrite = (at: string): boolean =>
    files.exists(at) ? permits(files.stat(at), self.user, 2) : mayWrite(at.slice(0, at.lastIndexOf('/')) || '/');
  return ['/run/', '/var/run/'].some((run) => mayWrite(path.replace(/^(\/var)?\/run\//, run)))
    ? undefined
    : '13: Permission denied';
}

/** Checks that nginx can create its temporary directories and its pid file. Throws BadConfiguration. */
export function checkWrites(self: Process, directives: readonly Directive[], version: string): void {
  const check = (call: string, path: string): void => {
    const why = whyUnwritable(self, path);
    if (why !== undefined) throw new BadConfiguration(`${call}() "${path}" failed (${why})`);
  };
  const absolute = (path: string): string => (path.startsWith('/') ? path : `/etc/nginx/${path}`);
  const http = find('http', directives)?.block;
  for (const [name, folder] of http ? Object.entries(temporary) : []) {
    const path = absolute(find(name, http ?? [])?.args[0] ?? `/var/cache/nginx/${folder}`);
    if (!self.space.files.exists(path)) check('mkdir', path);
  }
  const pid = absolute(find('pid', directives)?.args[0] ?? usualPidFile(version));
  check('open', pid);
}
