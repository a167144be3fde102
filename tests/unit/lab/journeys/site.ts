import { advanceTo, createLab, headerOf, runCommand, topologyOf, type Input } from '../../../../src/lab/index.ts';
import type { Journey } from '../../../../src/lab/journeys/journey.ts';

/** A swarm of two nodes with an overlay network, on which tests put servers and proxies. */
export class Site {
  readonly lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'journeys'));

  static async create(): Promise<Site> {
    const site = new Site();
    await site.run('docker network create -d overlay --attachable edge');
    return site;
  }

  async run(line: string): Promise<string> {
    const { stdout, stderr } = await runCommand(this.lab, 'swarm-manager', line);
    return (stdout + stderr).trim();
  }

  async wait(seconds: number, ...inputs: Input[]): Promise<void> {
    for (const input of inputs) this.lab.input(input);
    await advanceTo(this.lab, this.lab.now + seconds * 1_000_000);
  }

  journeys(origin: Journey['origin']): Journey[] {
    return this.lab.cluster.journal.recent.filter((journey) => journey.origin === origin);
  }

  service(name: string, rest: string): Promise<string> {
    return this.run(`docker service create -q --name ${name} --network edge ${rest}; sleep 3`);
  }

  /** Publishes nginx on port 80, with these directives in its only server block. */
  async nginx(directives: string, command = ''): Promise<void> {
    await this.run(`echo 'server { listen 80; ${directives} }' | docker config create site -`);
    await this.service('proxy', `-p 80:80 --config source=site,target=/etc/nginx/conf.d/default.conf nginx ${command}`);
  }

  /** Publishes Traefik on port 80, in front of the service `web`. */
  async traefik(): Promise<void> {
    await this.run(`docker service update -q --label-add 'traefik.http.routers.web.rule=PathPrefix(\`/\`)' \
      --label-add traefik.http.services.web.loadbalancer.server.port=80 web`);
    await this.service(
      'proxy',
      `-p 80:80 --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock \
      traefik:v3.6 --providers.swarm --entrypoints.web.address=:80`,
    );
  }
}

export const browse = (url: string, id = url): Input => ({ type: 'request', id, url });
