import type { Process } from '../../host/index.ts';
import { sha256 } from '../../sim/digest.ts';
import { readConfig, settingsFolder } from '../config-file.ts';
import { Failure, messageOf } from '../failure.ts';
import { accessFile } from '../local-files.ts';

/* The client's contexts: each has its metadata in a folder that is named after the hash of its name. */

/** `meta.json` of a context. */
export interface Context {
  readonly Name: string;
  readonly Metadata: { readonly Description?: string };
  readonly Endpoints: { readonly docker: Endpoint };
}

export interface Endpoint {
  readonly Host: string;
  readonly SkipTLSVerify: boolean;
}

/** Where a context has its metadata, and the certificates of its endpoint. */
export function placesOf(self: Process, name: string): { meta: string; tls: string } {
  const hash = sha256(new TextEncoder().encode(name));
  const folder = `${settingsFolder(self)}/contexts`;
  return { meta: `${folder}/meta/${hash}`, tls: `${folder}/tls/${hash}` };
}

/** Parses the text of a `meta.json`. @throws Failure if it doesn't describe a context */
export function parseContext(text: string, file: string): Context {
  const damaged = (reason: string): Failure => new Failure(`failed to read metadata: parsing ${file}: ${reason}`);
  let value: Partial<Omit<Context, 'Endpoints'>> & { Endpoints?: { docker?: Partial<Endpoint> } };
  try {
    value = { ...(JSON.parse(text) as object) };
  } catch {
    throw damaged('invalid JSON');
  }
  if (typeof value.Endpoints?.docker?.Host !== 'string') throw damaged('cannot find docker endpoint in context');
  for (const [field, given] of Object.entries({ Name: value.Name, Description: value.Metadata?.Description }))
    if (typeof (given ?? '') !== 'string') throw damaged(`${field} is not a string`);
  return { ...value, Name: value.Name ?? '', Metadata: value.Metadata ?? {} } as Context;
}

function readContext(self: Process, file: string): Context {
  const text = accessFile('read', file, () => self.space.files.readFile(file));
  return parseContext(text, file);
}

/** @throws Failure where there is none of that name */
export function findContext(self: Process, name: string): Context {
  const file = `${placesOf(self, name).meta}/meta.json`;
  if (!self.space.files.exists(file))
    throw new Failure(`context ${JSON.stringify(name)}: context not found: open ${file}: no such file or directory`);
  return readContext(self, file);
}

export const hasContext = (self: Process, name: string): boolean => self.space.files.exists(placesOf(self, name).meta);

/** All contexts besides `default`, which is made of DOCKER_HOST. */
export function contexts(self: Process): Context[] {
  const { files } = self.space;
  const folder = `${settingsFolder(self)}/contexts/meta`;
  if (!files.exists(folder)) return [];
  return accessFile('read', folder, () => files.list(folder))
    .map((hash) => `${folder}/${hash}/meta.json`)
    .filter((file) => files.exists(file))
    .map((file) => readContext(self, file));
}

export function saveContext(self: Process, context: Context): void {
  const file = `${placesOf(self, context.Name).meta}/meta.json`;
  accessFile('write', file, () => self.space.files.writeFile(file, JSON.stringify(context), { parents: true }));
}

export function removeContext(self: Process, name: string): void {
  const { files } = self.space;
  for (const folder of Object.values(placesOf(self, name)))
    if (files.exists(folder)) accessFile('write', folder, () => files.remove(folder, { recursive: true }));
}

/** The context that DOCKER_CONTEXT or `docker context use` has chosen. */
export const chosenContext = (self: Process): string =>
  self.env.get('DOCKER_CONTEXT') || readConfig(self).currentContext || 'default';

/** @throws Failure where the context is gone */
export function endpointNamed(self: Process, name: string): string {
  try {
    return findContext(self, name).Endpoints.docker.Host;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    throw new Failure(`Failed to initialize: unable to resolve docker endpoint: ${messageOf(error)}`);
  }
}
