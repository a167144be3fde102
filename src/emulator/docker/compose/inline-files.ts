import { packArchive } from '../../host/archives/tar.ts';
import { second, type Co } from '../../sim/index.ts';
import type { Call } from '../command.ts';
import { Failure } from '../failure.ts';
import { pathOf } from '../service/find.ts';
import type { FileReference, FileResource } from './model/types.ts';
import type { Project, ProjectService } from './project.ts';

/*
 * Secrets and configs whose text is in the Compose file or in a variable of the client. The engine gets them as files in
 * the new container (models docker/compose pkg/compose/secrets.go).
 */

type Kind = 'secrets' | 'configs';

export const isInline = ({ content, environment }: FileResource): boolean =>
  content !== undefined || environment !== undefined;

/** Where a secret or config is in the container. */
export const targetOf = (kind: Kind, { source = '', target = source }: FileReference): string =>
  target.startsWith('/') ? target : `${kind === 'secrets' ? '/run/secrets' : ''}/${target}`;

/** Writes the files of a service into its new container. Throws Failure for a variable that is not set. */
export function* inject(call: Call, { compose }: Project, { spec }: ProjectService, id: string): Co<void> {
  const entries = (['secrets', 'configs'] as const).flatMap((kind) =>
    (spec[kind] ?? []).flatMap((reference) => {
      const { source = '', mode = '0444', uid, gid } = reference;
      const known = compose[kind][source];
      if (!known || !isInline(known)) return [];
      const content = known.content ?? call.self.env.get(known.environment ?? '');
      if (content === undefined)
        throw new Failure(
          `environment variable ${JSON.stringify(known.environment)} required by ${kind.slice(0, -1)} ${JSON.stringify(known.name)} is not set`,
        );
      return [
        {
          name: targetOf(kind, reference).slice(1),
          kind: 'file' as const,
          content,
          mode: Number.parseInt(mode, 8),
          uid: Number(uid ?? 0),
          gid: Number(gid ?? 0),
          mtime: Math.floor(call.self.clock.now / second),
          target: '',
        },
      ];
    }),
  );
  if (entries.length > 0)
    yield* call.api.call('PUT', pathOf('containers', id, '/archive'), {
      query: { path: '/', copyUIDGID: true },
      body: packArchive(entries),
    });
}
