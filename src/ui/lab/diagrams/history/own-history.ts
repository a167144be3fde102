import type { History } from '../../../../client/history/types.ts';
import { effectOf } from '../../../../shell/command-effect.ts';
import { dockerCommandsIn } from '../../../../shell/invocations.ts';

/** Whether a command can have changed a service. One that is about services or stacks has to name it. */
function concerns(line: string, service: string): boolean {
  if (effectOf(line) !== 'changed') return false;
  const commands = dockerCommandsIn(line);
  return (
    commands.length === 0 ||
    commands.some(({ name, operands, value }) => {
      if (name === 'service create') return (value('--name') ?? service) === service;
      if (name.startsWith('service ')) return operands.some((each) => each.split('=')[0] === service);
      return !name.startsWith('stack ') || operands.some((each) => service.startsWith(`${each}_`));
    })
  );
}

/** The part of a history that is about one service. Its visitors are those of its own port, or of a proxy before it. */
export function historyOf(service: string, history: History): History {
  const { since, silences, leaderless } = history;
  const tasks = history.tasks.filter(({ task }) => task.serviceName === service);
  const ids = new Set<string | undefined>(tasks.map(({ task }) => task.id));
  const fronts = new Set([service, ...history.visits.flatMap(({ taskId, front }) => (ids.has(taskId) ? front : []))]);
  return {
    ...{ since, silences, leaderless, tasks },
    updates: history.updates.filter((each) => each.service === service),
    visits: history.visits.filter(({ front }) => fronts.has(front)).sort((a, b) => a.at - b.at),
    commands: history.commands.filter(({ text }) => concerns(text, service)),
  };
}
