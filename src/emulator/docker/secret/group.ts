import { Failure } from '../failure.ts';
import { goTime } from '../format/units.ts';
import { content, createPayload, inspectPayloads, labelLines, listPayloads, removePayloads } from '../payload.ts';
import { secretSpecs } from './usage.ts';
import type { Command, Group } from '../command.ts';

const create: Command = function* (call) {
  const [, path] = call.args;
  if (call.flags.has('driver')) {
    if (path !== undefined) throw new Failure('When using secret driver secret data must be empty');
    return yield* createPayload(call, 'secrets', undefined);
  }
  if (path === undefined) throw new Failure('secret file is required');
  const data = yield* content(call, path, (reason) => reason);
  yield* createPayload(call, 'secrets', data);
};

const inspectSecrets = inspectPayloads('secrets', ({ ID, Spec, CreatedAt, UpdatedAt }) => [
  `ID:              ${ID}`,
  `Name:              ${Spec.Name}`,
  ...labelLines(Spec.Labels),
  `Driver:            ${Spec.Driver?.Name ?? ''}`,
  `Created at:        ${goTime(CreatedAt, 'utc')}`,
  `Updated at:        ${goTime(UpdatedAt, 'utc')}`,
]);

export const group: Group = {
  about: 'Manage Swarm secrets',
  specs: secretSpecs,
  commands: {
    create,
    inspect: inspectSecrets,
    ls: listPayloads('secrets', {
      type: '*secret.secretContext',
      headers: {
        ID: 'ID',
        Name: 'NAME',
        Driver: 'DRIVER',
        CreatedAt: 'CREATED',
        UpdatedAt: 'UPDATED',
        Labels: 'LABELS',
      },
      show: ['ID', 'Name', 'Driver', 'CreatedAt', 'UpdatedAt'],
    }),
    rm: removePayloads('secrets'),
  },
};
