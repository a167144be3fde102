import type { ContainerView, HostView, View } from '../../../lab/index.ts';
import { shellWord } from '../../../shell/shell-word.ts';
import type { pointingWords } from '../../words/sections/pointing.ts';
import type { Thing } from '../map/model/things.ts';

/** A command for a thing, and the host on which it works. */
export interface Offer {
  readonly purpose: keyof (typeof pointingWords)['en']['purposes'];
  readonly host: string;
  readonly line: string;
}

type Lines = Partial<Record<Offer['purpose'], string | false>>;

const on = (host: HostView | undefined, lines: Lines): Offer[] =>
  Object.entries(lines).flatMap(([purpose, line]) =>
    host && line ? { purpose: purpose as Offer['purpose'], host: host.name, line } : [],
  );

function ofContainer({ name, state, taskId }: ContainerView): Lines {
  const word = shellWord(name);
  return {
    logs: !taskId && `docker logs ${word}`,
    shell: state === 'running' && `docker exec -it ${word} sh`,
    inspect: !taskId && `docker inspect ${word}`,
    removeContainer: `docker rm -f ${word}`,
  };
}

/**
 * A few commands that work on a thing in the lab's present state.
 * @param preferred the host to use where several would do
 */
export function offersFor({ kind, key, host }: Thing, view: View, preferred: string): Offer[] {
  const { swarm } = view;
  const leader = swarm?.nodes[swarm.leader ?? '']?.hostname;
  const working = [preferred, leader ?? '', ...Object.keys(view.hosts)]
    .flatMap((name) => view.hosts[name] ?? [])
    .filter(({ powered, engine }) => powered && engine === 'running');
  const hostNamed = (name: string | undefined): HostView | undefined => working.find((each) => each.name === name);
  const manager = working.find(
    ({ swarm: { manager: isManager, state, nodeId }, cutFrom }) =>
      leader !== undefined &&
      isManager &&
      state === 'active' &&
      swarm!.nodes[nodeId]?.reachability === 'reachable' &&
      !cutFrom.includes(leader),
  );
  const named = <T extends { name: string }>(all: Readonly<Record<string, T>> = {}): T | undefined =>
    Object.values(all).find(({ name }) => name === key);
  const word = shellWord(key);

  switch (kind) {
    case 'container':
    case 'task': {
      const container = view.containers[key] ?? Object.values(view.containers).find(({ taskId }) => taskId === key);
      const own = container ? on(hostNamed(container.host), ofContainer(container)) : [];
      const task = swarm?.tasks[key];
      if (!task) return own;
      const id = key.slice(0, 12);
      // Logs come from the task's node, and Docker waits for one that doesn't answer.
      const hasLogs = own.length > 0 && swarm.nodes[task.nodeId]?.state === 'ready';
      return [
        ...on(manager, { logs: hasLogs && `docker service logs ${id}`, inspect: `docker inspect ${id}` }),
        ...own,
      ];
    }
    case 'service': {
      const service = named(swarm?.services);
      return on(service && manager, {
        tasks: `docker service ps ${word}`,
        logs: `docker service logs --tail 20 ${word}`,
        scale: service?.mode === 'replicated' && `docker service scale ${shellWord(`${key}=${service.desired + 1}`)}`,
        inspect: `docker service inspect --pretty ${word}`,
      });
    }
    case 'node': {
      const nodes = Object.values(swarm?.nodes ?? {}).filter(({ hostname }) => hostname === key);
      // A host that has joined again is listed twice, so its name is ambiguous.
      const node =
        nodes.length > 1 ? nodes.find(({ id }) => id === view.hosts[key]?.swarm.nodeId)?.id : nodes[0] && word;
      return [
        ...on(node ? manager : undefined, {
          tasks: `docker node ps ${node}`,
          inspect: `docker node inspect --pretty ${node}`,
        }),
        ...on(hostNamed(key), {
          containers: 'docker ps',
          engine: view.hosts[key]?.swarm.state !== 'active' && 'docker info',
        }),
      ];
    }
    case 'network': {
      const overlay = named(swarm?.networks);
      const local = working.find(
        ({ name, networks }) => name === (host ?? name) && networks.some((each) => each.name === key),
      );
      const isAttachable = overlay ? overlay.attachable : key !== 'docker_gwbridge';
      return on((overlay && manager) ?? local, {
        inspect: `docker network inspect ${word}`,
        attach: isAttachable && `docker run --rm -it --network ${word} alpine sh`,
        networks: 'docker network ls',
      });
    }
    case 'volume':
      return on(
        working.find(({ name, volumes }) => name === (host ?? name) && volumes.includes(key)),
        {
          inspect: `docker volume inspect ${word}`,
          files: `docker run --rm -v ${shellWord(`${key}:/data:ro`)} alpine ls -l /data`,
          users: `docker ps -a --filter ${shellWord(`volume=${key}`)}`,
        },
      );
    case 'secret':
    case 'config':
      return on(named<{ name: string }>(swarm?.[`${kind}s`]) && manager, {
        [kind === 'config' ? 'content' : 'inspect']: `docker ${kind} inspect --pretty ${word}`,
        [`${kind}s`]: `docker ${kind} ls`,
      });
  }
}
