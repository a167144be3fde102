import { packArchive } from '../../host/archives/tar.ts';
import { second, type Co } from '../../sim/index.ts';
import type { Compose } from '../compose-file/types.ts';
import { isDict, type Dict, type Value } from '../../text/yaml/value.ts';
import type { Call } from '../command.ts';
import { Failure } from '../failure.ts';
import { pathOf } from '../service/find.ts';

/*
 * Secrets and configs whose text is in the Compose file or in a variable of the client. The engine gets them as files in
 * the new container (models docker/compose pkg/compose/secrets.go); the format for swarms lacks them.
 */

export const kinds = ['secrets', 'configs'] as const;

/** By kind and key: the text, or the variable that has it. */
export type InlineFiles = Readonly<
  Record<(typeof kinds)[number], ReadonlyMap<string, { readonly content: string } | { readonly variable: string }>>
>;

const sourceOf = (value: Value): { content: string } | { variable: string } | undefined => {
  if (!isDict(value)) return undefined;
  const { content, environment } = value;
  if (typeof content === 'string') return { content };
  return typeof environment === 'string' ? { variable: environment } : undefined;
};

/** Those of a file's sections. */
export function inlineFilesIn(contents: readonly Dict[]): InlineFiles {
  const of = (kind: string): InlineFiles['secrets'] =>
    new Map(
      contents
        .flatMap(({ [kind]: section }) => (isDict(section) ? Object.entries(section) : []))
        .flatMap(([key, value]) => {
          const source = sourceOf(value);
          return source ? [[key, source] as const] : [];
        }),
    );
  return { secrets: of('secrets'), configs: of('configs') };
}

/** A section in the format for swarms, where every entry is a file. */
export const asFiles = (section: Value): Value =>
  isDict(section)
    ? Object.fromEntries(Object.entries(section).map(([key, value]) => [key, sourceOf(value) ? { file: '.' } : value]))
    : section;

/** Writes the files of a service into its new container. Throws Failure for a variable that is not set. */
export function* inject(
  call: Call,
  project: { readonly name: string; readonly inline: InlineFiles },
  { spec }: { readonly spec: Compose['services'][string] },
  id: string,
): Co<void> {
  const entries = kinds.flatMap((kind) =>
    (spec[kind] ?? []).flatMap(({ source = '', target = source, mode, uid, gid }) => {
      const known = project.inline[kind].get(source);
      if (!known) return [];
      const content = 'content' in known ? known.content : call.self.env.get(known.variable);
      if (content === undefined)
        throw new Failure(
          `environment variable ${JSON.stringify('variable' in known ? known.variable : '')} required by ${kind.slice(0, -1)} ${JSON.stringify(`${project.name}_${source}`)} is not set`,
        );
      const path = target.startsWith('/') ? target : `${kind === 'secrets' ? '/run/secrets' : ''}/${target}`;
      return [
        {
          name: path.slice(1),
          kind: 'file' as const,
          content,
          mode: mode ?? 0o444,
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
