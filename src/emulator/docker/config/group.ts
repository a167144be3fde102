import { fromBase64 } from '../../text/base64.ts';
import { goTime } from '../format/units.ts';
import { content, createPayload, inspectPayloads, labelLines, listPayloads, removePayloads } from '../payload.ts';
import { configSpecs } from './usage.ts';
import type { Command, Group } from '../command.ts';

const create: Command = function* (call) {
  const path = call.args[1] as string;
  const failed = (reason: string): string => `Error reading content from ${JSON.stringify(path)}: ${reason}`;
  const data = yield* content(call, path, failed);
  yield* createPayload(call, 'configs', data);
};

const inspectConfigs = inspectPayloads('configs', ({ ID, Spec, CreatedAt, UpdatedAt }) => [
  `ID:\t\t\t${ID}`,
  `Name:\t\t\t${Spec.Name}`,
  ...labelLines(Spec.Labels),
  `Created at:            \t${goTime(CreatedAt, 'utc')}`,
  `Updated at:            \t${goTime(UpdatedAt, 'utc')}`,
  'Data:',
  fromBase64(Spec.Data ?? ''),
]);

export const group: Group = {
  about: 'Manage Swarm configs',
  specs: configSpecs,
  commands: {
    create,
    inspect: inspectConfigs,
    ls: listPayloads('configs', {
      type: '*config.configContext',
      headers: { ID: 'ID', Name: 'NAME', CreatedAt: 'CREATED', UpdatedAt: 'UPDATED', Labels: 'LABELS' },
      show: ['ID', 'Name', 'CreatedAt', 'UpdatedAt'],
    }),
    rm: removePayloads('configs'),
  },
};
