import { toApiError } from '../../../emulator/engine/api/errors.ts';
import { anyOf, inRole, type Cause } from '../cause.ts';
import { originOf, stepsOf, type Entry } from '../entries.ts';
import { whyEngineDown } from './hosts.ts';
import type { Past } from '../past.ts';
import { keyLineOf, tailOf } from '../quotes.ts';
import { whyRefused } from './refusals.ts';
import { whyRequestsFailed } from './requests.ts';
import { recentRestart, whyShort, whyUpdate } from './services.ts';
import { isForDocker, unsetVariablesOf } from './variables.ts';

/** An activity, and those that it started through engines and other hosts. */
const withInner = (activity: Entry): Entry[] => [
  activity,
  ...activity.steps.filter(({ kind }) => /^(api|call|container)$/.test(kind)).flatMap(withInner),
];

/** Why a service that a command has changed isn't settled. */
function whyUnsettled(past: Past, command: Entry): Cause[] {
  const changed = past
    .list('service')
    .filter(({ id }) =>
      past
        .versions('service', id)
        .some((version) => version.change.before?.spec !== version.change.after?.spec && originOf(version) === command),
    );
  const causes = changed.flatMap((service) => {
    const isUpdating = service.updateStatus && service.updateStatus.state !== 'completed';
    const reasons = isUpdating
      ? [whyUpdate(past, service)]
      : [...whyShort(past, service), ...recentRestart(past, service)].slice(0, 1);
    return past.event('program.waiting', { service: service.spec.Name }, reasons);
  });
  return causes.sort((a, b) => b.causes.length - a.causes.length).slice(0, 1);
}

/** Why a command failed, or hasn't ended. */
export function whyCommand(now: Past, command: Entry, host: string, end: Entry<'finished'> | undefined): Cause {
  const past = now.at(end ?? now.moment);
  const activities = withInner(command).filter(({ order }) => order <= past.moment.order);
  const socket = activities.flatMap((each) => stepsOf(each, 'socket')).at(-1);
  const requests = activities.filter((each) => each.kind === 'api');
  // A client may clean up after the request whose error it then reports.
  const isReported = ({ result }: Entry): boolean =>
    result?.ok === false && !!end?.output.includes(toApiError(result.error).message);
  const request = requests.findLast(isReported) ?? requests.at(-1);
  // A request that changed the swarm also has the managers' own traffic among its steps.
  const programs = activities.filter((each) => each.kind !== 'call' && stepsOf(each, 'control').length === 0);
  const inquiries = [
    () => (socket?.path.endsWith('docker.sock') ? anyOf(whyEngineDown(past, socket.host)) : []),
    () => (request && !request.result?.ok ? whyRefused(past, request) : []),
    () => whyUnsettled(past, command).filter(({ causes }) => !end || end.isInterrupted || causes.length > 0),
    () => programs.flatMap((each) => whyRequestsFailed(past, each)).slice(-1),
    () => (originOf(past.last('engine', host)) === command ? whyEngineDown(past, host) : []),
  ];
  const causes = inquiries.reduce<Cause[]>((found, inquire) => (found.length > 0 ? found : inquire()), []);
  if (!end) return past.event('program.running', { host }, past.orUnknown(causes));
  if (end.isInterrupted) return past.event('program.interrupted', { host }, past.orUnknown(causes));
  const { exit, output } = end;
  const details = { quote: tailOf(output) };
  if (causes.length === 0 && exit === 0) return past.event('program.succeeded', { host });
  const line = causes.length === 0 && keyLineOf(output);
  const faulty = /\bservices\.[\w-]+\.\w+/.exec(output)?.[0] ?? '';
  causes.push(
    ...inRole(
      'suspect',
      unsetVariablesOf(past, command, (path) => isForDocker(path) && path.startsWith(faulty)),
    ),
  );
  const isLocal = activities.every(
    (each) =>
      each.kind !== 'container' &&
      each.result?.ok !== false &&
      !each.steps.some(({ kind }) => kind === 'flow' || kind === 'control'),
  );
  if (causes.length === 0 && isLocal) causes.push(past.event('unknown.local', {}));
  return past.event(
    line ? 'program.complained' : 'program.exited',
    { host, exit, ...(line && { line }) },
    past.orUnknown(causes),
    details,
  );
}
