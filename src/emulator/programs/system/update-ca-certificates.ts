import { AUTHORITIES } from '../http/tls.ts';
import { program, readOptions } from '../shared/options.ts';

/** Combines all authorities that the machine trusts in one file. */
export const main = program(function* (self) {
  // The file is always written anew.
  yield* readOptions(self, '', { inert: 'f|fresh' });
  const { files } = self.space;
  const folder = '/usr/local/share/ca-certificates';
  const own = files.exists(folder) ? files.list(folder).filter((name) => name.endsWith('.crt')) : [];
  const before = files.exists(AUTHORITIES) ? files.readFile(AUTHORITIES) : '';
  const texts = own.map((name) => files.readFile(`${folder}/${name}`));
  files.writeFile(AUTHORITIES, texts.join(''), { parents: true });
  const added = texts.filter((text) => !before.includes(text)).length;
  yield* self.print(
    `Updating certificates in /etc/ssl/certs...\n${String(added)} added, 0 removed; done.\nRunning hooks in /etc/ca-certificates/update.d...\ndone.\n`,
  );
  return 0;
});
