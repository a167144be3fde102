import type { Mount, Path } from '../../../../../lab/rules/compose-project.ts';
import { databaseFolder, isStatic, isWithin, needsOneWriter } from '../../../../../lab/rules/workloads.ts';
import { filesBelow, isInProject } from '../folder.ts';
import { append, type Draft, type Plan } from '../plan.ts';
import type { Subject } from '../types.ts';
import { escaped } from '../variables.ts';
import { deliverFile, fitsSwarm } from './payloads.ts';

/* Bind mounts. On a swarm, their source is on whichever node runs the task. */

/** A folder with more files belongs in an image. */
export const MOST_FILES = 30;

const onEveryNode = /^\/(etc\/(localtime|timezone|ssl\/certs|machine-id)|usr\/share\/zoneinfo|dev\/u?random)(\/|$)/;
const ofSystem = /^\/($|(proc|sys|dev|run|boot|usr|lib|var\/(run|log|lib\/docker))(\/|$))|\.sock$/;
const dataFile = /\.(db|sqlite3?|log|rdb|aof|dat|pid|lock)$|acme[^/]*\.json$/i;
const settingsFolder =
  /^\/(etc|usr\/local\/etc|docker-entrypoint[\w.-]*)(\/|$)|\/(conf|conf\.d|provisioning|pipeline|templates)(\/|$)/;
/** Programs write certificates and state there, although it looks like settings. */
const stateFolder = /letsencrypt|acme|certs?\b|ssl|pihole|dnsmasq|gitlab|wireguard|openvpn|data/i;
const code =
  /^(package\.json|manage\.py|requirements\.txt|pyproject\.toml|go\.mod|Gemfile|composer\.json|Cargo\.toml|pom\.xml)$|\.(py|php|rb|go|rs|java|cs|[jt]sx?|vue)$/;

/** Whether a path is part of the server's system, so that it doesn't move with the app. */
export const isOfHost = ({ folder, read }: Plan, source: string): boolean =>
  !isInProject(folder, read, source) && (ofSystem.test(source) || onEveryNode.test(source));

/** Whether another service may write to a path. */
const isSharedForWriting = (plan: Plan, { name }: Draft, source: string): boolean =>
  Object.entries(plan.read.project.services).some(
    ([other, { volumes = [] }]) =>
      other !== name &&
      volumes.some(
        (each) =>
          each.type === 'bind' &&
          !each.read_only &&
          isWithin(source, each.source ?? '') &&
          !settingsFolder.test(each.target ?? ''),
      ),
  );

function isSourceCode(plan: Plan, { spec }: Draft, source: string, target: string): boolean {
  if (spec.build && isWithin(spec.build.context, source)) return true;
  if (isStatic(source, target) || settingsFolder.test(target) || /data|upload|media|storage/i.test(plan.shown(source)))
    return false;
  if (spec.build && isWithin(source, spec.build.context) && /\/(src|app|lib)$/.test(source)) return true;
  return plan.folder.entry(source)?.kind === 'directory' && plan.folder.list(source).some((name) => code.test(name));
}

function keep(plan: Plan, draft: Draft, mount: Mount, at: Path): void {
  const { source = '', target = '', read_only: isReadOnly, bind } = mount;
  append(draft.out, 'volumes', {
    type: 'bind',
    source: plan.hostText([...at, 'source'], source),
    target: plan.text([...at, 'target'], target, { isLast: true }),
    ...(isReadOnly && { read_only: true }),
    ...(bind?.propagation && { bind: { propagation: bind.propagation } }),
  });
  if (bind?.selinux) plan.gather('selinux', at, target);
}

/** Returns whether the mount gave way to what the image has there. */
export function convertBind(plan: Plan, draft: Draft, mount: Mount, at: Path): boolean {
  const { source = '', target = '', read_only: isReadOnly = false } = mount;
  const { folder } = plan;
  const values = { source: plan.shown(source), target };
  const explains: Subject[] = [{ aspect: 'files', subject: target }];
  const isOwn = isInProject(folder, plan.read, source);
  const stay = (): false => {
    keep(plan, draft, mount, at);
    draft.constraints.add(plan.pin);
    if (isOfHost(plan, source)) return false;
    plan.work.stores.set(source, { kind: 'path', path: source });
    draft.needsOneWriter ||= !isReadOnly && needsOneWriter(source, target);
    return false;
  };
  if (!isOwn && (source.endsWith('/docker.sock') || onEveryNode.test(source))) {
    keep(plan, draft, mount, at);
    if (onEveryNode.test(source)) plan.gather('node-file', at, source, explains);
    else {
      if (draft.spec.deploy?.mode !== 'global') draft.constraints.add('node.role == manager');
      plan.note('docker-socket', at, { explains });
    }
    return false;
  }
  const id = `${draft.name}.mount.${target}`;
  const entry = isOwn ? folder.entry(source) : undefined;
  const files = entry && filesBelow(folder, source, MOST_FILES)?.filter((file) => !/\/\.(git)?keep$/.test(file));
  const canCopy = files?.length && files.every((file) => fitsSwarm(folder.entry(file)?.size ?? 0));
  let choice = 'node';
  if (isOwn && entry?.kind !== 'file' && isSourceCode(plan, draft, source, target)) {
    const choices = [
      ...(draft.spec.build ? (['image'] as const) : []),
      'node',
      ...(canCopy ? (['copy'] as const) : []),
    ] as const;
    choice = plan.decide('source-code', at, { id, choices, values }, (each) => (each === 'node' ? [] : explains));
  } else if (canCopy) {
    const isSettings =
      !files.some((file) => dataFile.test(file)) &&
      !databaseFolder.test(target) &&
      (entry?.kind === 'file' ||
        (!isSharedForWriting(plan, draft, source) &&
          (isReadOnly ||
            isStatic(source, target) ||
            (settingsFolder.test(target) && !stateFolder.test(target.replace('datasources', ''))))));
    const question = { id, choices: ['copy', 'node'] as const, safe: isSettings ? 'copy' : 'node', values };
    // The copies have the same content, so only their being read-only is a difference.
    choice = plan.decide('mounted-files', at, question, (each) =>
      each === 'copy' ? [{ aspect: 'files', subject: `write ${target}` }] : [],
    );
  } else plan.note(isOwn && !entry ? 'missing-path' : 'host-path', at, { values });
  if (choice === 'node') return stay();
  if (choice === 'image') return true;
  // The mounted folder hid what the image has there, such as a default site.
  if (entry?.kind === 'directory') append(draft.out, 'volumes', { type: 'tmpfs', target: escaped(target) });
  const others = (draft.spec.volumes ?? []).flatMap((each) =>
    each.target !== target && isWithin(each.target ?? '', target) ? each.target! : [],
  );
  for (const file of files ?? []) {
    const inside = target + file.slice(source.length);
    if (others.some((other) => isWithin(inside, other))) continue;
    plan.gather(deliverFile(plan, draft, file, inside) === 'secrets' ? 'secret' : 'config', at, plan.shown(file));
  }
  return false;
}
