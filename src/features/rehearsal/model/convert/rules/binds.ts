import type { Mount, Path } from '../../../../../lab/rules/compose-project.ts';
import { isWithin } from '../../../../../lab/rules/workloads.ts';
import { filesBelow, isInProject } from '../folder.ts';
import { append, type Draft, type Plan } from '../plan.ts';
import { escaped } from '../templates.ts';
import type { Subject } from '../types.ts';
import { deliverFile, fitsSwarm } from './payloads.ts';

/* Bind mounts. On a swarm, their source is on whichever node runs the task. */

/** A folder with more files belongs in an image. */
export const MOST_FILES = 30;

/** Every Linux server has its own, which serves as well as another's. */
export const onEveryNode =
  /^\/(etc\/(localtime|timezone|ssl\/certs|machine-id)|usr\/share\/zoneinfo|dev\/u?random)(\/|$)/;
const ofSystem = /^\/($|(proc|sys|dev|run|boot|usr|lib|var\/(run|log|lib\/docker))(\/|$))|\.sock$/;

export const isDockerSocket = ({ type, source = '' }: Mount): boolean =>
  type === 'bind' && source.endsWith('/docker.sock');

/** Whether a path is part of the server's system, so that it doesn't move with the app. */
export const isOfHost = ({ folder, read }: Plan, source: string): boolean =>
  !isInProject(folder, read, source) && (ofSystem.test(source) || onEveryNode.test(source));

/** Whether any service can write to a path, or to something in it. A copy would miss that. */
const isWritten = (plan: Plan, source: string): boolean =>
  Object.values(plan.read.project.services).some(({ volumes = [] }) =>
    volumes.some(
      ({ type, read_only: isReadOnly, source: other = '' }) =>
        type === 'bind' && !isReadOnly && (isWithin(source, other) || isWithin(other, source)),
    ),
  );

function keep(plan: Plan, draft: Draft, mount: Mount, at: Path): void {
  const { source = '', target = '', read_only: isReadOnly, bind } = mount;
  append(draft.out, 'volumes', {
    type: 'bind',
    source: plan.hostText([...at, 'source'], source),
    target: plan.text([...at, 'target'], target, { occurrence: -1 }),
    ...(isReadOnly && { read_only: true }),
    ...(bind?.propagation && { bind: { propagation: bind.propagation } }),
  });
  if (bind?.selinux) plan.gather('selinux', at, target);
  // Where it runs depends on what it has to see: see socket.ts.
  if (isDockerSocket(mount)) return;
  if (isReadOnly && isOfHost(plan, source) && onEveryNode.test(source)) return plan.gather('node-file', at, source);
  draft.constraints.add(plan.pin);
  if (isOfHost(plan, source)) return plan.gather('host-path', at, source);
  plan.work.stores.set(source, { kind: 'path', path: source });
  draft.hasData ||= !isReadOnly;
}

function deliver(plan: Plan, draft: Draft, { source = '', target = '' }: Mount, files: readonly string[]): void {
  // The mounted folder hid what the image has there, such as a default site.
  if (files[0] !== source) append(draft.out, 'volumes', { type: 'tmpfs', target: escaped(target) });
  const others = (draft.spec.volumes ?? []).flatMap((each) =>
    each.target !== target && isWithin(each.target ?? '', target) ? each.target! : [],
  );
  for (const file of files) {
    const inside = target + file.slice(source.length);
    if (!others.some((other) => isWithin(inside, other))) deliverFile(plan, draft, file, inside);
  }
}

/** A mount stays one, unless it's read-only or the owner says otherwise. Returns whether it gave way to the image's files. */
export function convertBind(plan: Plan, draft: Draft, mount: Mount, at: Path): boolean {
  const { source = '', target = '', read_only: isReadOnly = false } = mount;
  const { folder } = plan;
  const values = { source: plan.shown(source), target };
  const isOwn = isInProject(folder, plan.read, source);
  const entry = isOwn ? folder.entry(source) : undefined;
  const files = (entry && filesBelow(folder, source, MOST_FILES)) ?? [];
  const canCopy = files.length > 0 && files.every((file) => fitsSwarm(folder.entry(file)?.size ?? 0));
  const context = draft.spec.build?.context;
  const mayBeBuiltIn =
    entry !== undefined && context !== undefined && (isWithin(source, context) || isWithin(context, source));
  if (!canCopy && !mayBeBuiltIn) {
    if (isOwn && !entry) plan.gather('missing-path', at, values.source);
    else if (!isOfHost(plan, source)) plan.gather('host-path', at, values.source);
    keep(plan, draft, mount, at);
    return false;
  }
  const safe = canCopy && isReadOnly && !isWritten(plan, source) ? 'copy' : 'node';
  const kind = safe === 'copy' ? 'read-only-files' : mayBeBuiltIn ? 'mounted-code' : 'mounted-files';
  const choices = [
    'node',
    ...(canCopy ? (['copy'] as const) : []),
    ...(mayBeBuiltIn ? (['image'] as const) : []),
  ] as const;
  // Those who share an ID have the same choices and the same default.
  const prefix = `${safe === 'copy' ? 'read-only-' : ''}${mayBeBuiltIn ? 'code' : 'files'}`;
  const group = `${prefix}.${values.source.replace(/^\.(\/|$)/, '/')}`;
  const explains = (choice: string): Subject[] =>
    (choice === 'copy'
      ? ['write', 'keep', 'data'].map((what) => `${what} ${target}`)
      : choice === 'image'
        ? [target]
        : []
    ).map((subject) => ({
      aspect: 'files',
      subject,
    }));
  const choice = plan.decide(kind, at, { id: `${draft.name}.mount.${target}`, group, choices, safe, values }, explains);
  if (choice === 'node') keep(plan, draft, mount, at);
  if (choice === 'copy') deliver(plan, draft, mount, files);
  return choice === 'image';
}
