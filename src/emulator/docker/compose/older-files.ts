import { isDict, textOf, type Dict, type Value } from '../../text/yaml/value.ts';
import type { Call } from '../command.ts';
import { shellWords } from '../flags/text.ts';
import { flagKeys } from './keys.ts';
import { dictOf, mapValues } from './model/shapes.ts';
import type { ProjectRequest } from './model/types.ts';

/* Stored scripts keep their marks only if a Compose file that worked when they were recorded still does the same. */

export const hasOlderRules = ({ self }: Call): boolean =>
  self.host.olderRules?.has('Compose passes on only the common keys') ?? false;

const unread = [
  ...Object.keys(flagKeys),
  'attach',
  'cgroupns_mode',
  'develop',
  'external_links',
  'links',
  'pull_policy',
];

const without = (dict: Dict, keys: readonly string[]): Dict =>
  Object.fromEntries(Object.entries(dict).filter(([key]) => !keys.includes(key)));

function olderValue(value: Value, key: string): Value {
  if (key === 'deploy') return without(dictOf(value), ['restart_policy']);
  if (key === 'env_file') return [value].flat().map((path: Value) => (isDict(path) ? path : { path, format: 'raw' }));
  return (key === 'command' || key === 'entrypoint') && typeof value === 'string' ? shellWords(value) : value;
}

const olderService = (service: Value): Value => mapValues(without(dictOf(service), unread), olderValue);

export const olderRequest: Partial<ProjectRequest> = {
  checksConsistency: false,
  rewrite: ([first]) => [
    mapValues(dictOf(first), (value, key) =>
      key === 'services' ? mapValues(dictOf(value), olderService) : key === 'version' ? textOf(value) : value,
    ),
  ],
};
