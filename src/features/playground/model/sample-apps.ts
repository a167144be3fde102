import type { Input, ScriptLine, Topology } from '../../../lab/index.ts';

/* The apps that a new playground lab can start with. */

interface SampleApp {
  /** The name of its stack, and of the stack file without `.yml`. */
  readonly stack: string;
  /** The published port of its web page. */
  readonly port: number;
  readonly commands: (topology: Topology) => readonly string[];
  /** How long the lab has run when it is first shown. */
  readonly seconds: number;
}

const shop = `services:
  web:
    image: nginx:1.25
    ports: ["8080:80"]
    networks: [front]
    healthcheck:
      test: curl -f http://localhost/
      interval: 10s
    deploy:
      replicas: 4
      update_config: {order: start-first, failure_action: rollback}
  cache:
    image: redis:7
    networks: [front]
  db:
    image: postgres:16
    networks: [front]
    environment:
      POSTGRES_PASSWORD: example
    volumes: [data:/var/lib/postgresql/data]
    deploy:
      placement:
        constraints: [node.labels.disk == ssd]
networks:
  front:
volumes:
  data:
`;

const votes = `services:
  vote:
    image: dockersamples/examplevotingapp_vote
    ports: ["5000:80"]
    networks: [front]
    deploy: {replicas: 2}
  result:
    image: dockersamples/examplevotingapp_result
    ports: ["5001:80"]
    networks: [back]
  worker:
    image: dockersamples/examplevotingapp_worker
    networks: [front, back]
  redis:
    image: redis:alpine
    networks: [front]
  db:
    image: postgres:15-alpine
    networks: [back]
    environment:
      POSTGRES_PASSWORD: postgres
networks:
  front:
  back:
`;

/**
 * Deploys a stack from a file that stays on the first manager. A shell writes the file, because a `file.write` input
 * would count as the user's own work, and the lab would be saved although nobody has touched it.
 */
function deploy(name: string, content: string, { hosts, swarm = [] }: Topology): string[] {
  return [
    `cat > ${name}.yml << 'END'\n${content}END`,
    `docker node update --label-add disk=ssd ${swarm.at(-1) ?? hosts[0]!.name}`,
    `docker stack deploy -d -c ${name}.yml ${name}`,
  ];
}

/** Three things go wrong: an update to an image that doesn't exist, a lost label, and a drained node. */
function breakShop({ swarm = [] }: Topology): string[] {
  return [
    'sleep 30',
    'docker service update -d --image nginx:1.2.5 shop_web',
    `docker node update --label-rm disk ${swarm.at(-1) ?? ''}`,
    'docker service update -d --force shop_db',
    ...(swarm.length > 2 ? [`docker node update --availability drain ${swarm.at(-2) ?? ''}`] : []),
  ];
}

export const sampleApps = {
  shop: { stack: 'shop', port: 8080, seconds: 30, commands: (topology) => deploy('shop', shop, topology) },
  votes: { stack: 'votes', port: 5000, seconds: 30, commands: (topology) => deploy('votes', votes, topology) },
  trouble: {
    stack: 'shop',
    port: 8080,
    seconds: 90,
    commands: (topology) => [...deploy('shop', shop, topology), ...breakShop(topology)],
  },
} as const satisfies Record<string, SampleApp>;

export type SampleAppName = keyof typeof sampleApps;

/** The input that sets up an app. Its ID is the app's name, which is how `sampleAppIn` recognizes it. */
export const setupOf = (app: SampleAppName, topology: Topology): Input => ({
  type: 'exec',
  id: app,
  host: topology.hosts[0]!.name,
  command: sampleApps[app].commands(topology).join('\n'),
});

/** The app that a script starts with. */
export function sampleAppIn(lines: readonly ScriptLine[]): SampleAppName | undefined {
  for (const { input } of lines)
    if (input.type === 'exec' && Object.hasOwn(sampleApps, input.id)) return input.id as SampleAppName;
  return undefined;
}
