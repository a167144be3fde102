import type { Action } from '../../../src/lessons/index.ts';
import { checkOf } from '../../support/checks.ts';

/*
 * In these steps the learner first meets a failure and diagnoses it, while the solution goes straight to the fix. Each
 * function puts the first attempt into the solution, so that the failure is recorded too.
 */

type Attempt = (solution: readonly Action[]) => Action[];

const onBuilder = (line: string): Action => ({ host: 'builder', line });

/** By lesson and step. */
export const firstAttempts: Readonly<Record<string, Readonly<Record<string, Attempt>>>> = {
  'front-door': {
    proxy: (solution) => [
      'docker stack deploy -c front.yml front',
      { until: checkOf('{ service: front_proxy, stable-for: 10s }') },
      'docker service ps front_proxy',
      'docker service logs --raw --tail 2 front_proxy',
      ...solution,
    ],
    release: (solution) => [
      {
        host: 'swarm-worker1',
        line: String.raw`for i in $(seq 60); do curl -s -o /dev/null -w '%{http_code}\n' --cacert site.crt https://shop.lab.test; sleep 0.5; done > statuses &`,
      },
      'docker service update --image demo/web:1.1 site_shop',
      { until: checkOf('{ service: site_shop, stable-for: 30s }') },
      { host: 'swarm-worker1', line: 'sort -u statuses' },
      'docker service ps site_shop',
      "docker service logs --raw front_proxy | grep ' 502 '",
      'docker exec $(docker ps -q -f name=front_proxy) nslookup tasks.site_shop',
      ...solution,
    ],
  },
  delivery: {
    'same-tag': ([restart, ...rest]) => [
      restart!,
      onBuilder('curl swarm-manager:8080'),
      onBuilder("docker --context prod service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' shop_web"),
      onBuilder('docker images --digests swarm-manager:5000/shop'),
      ...rest,
    ],
  },
  'voting-app': {
    write: (solution) => [
      'docker stack deploy -c app.yml app',
      { until: checkOf('{ stack: app, services: 5 }') },
      'sleep 15',
      'docker service logs --tail 5 app_worker',
      ...solution,
    ],
    release: ([visitors, ...rest]) => [
      visitors!,
      'docker service update --force app_vote',
      'docker service inspect --pretty app_vote',
      'sleep 30',
      visitors!,
      ...rest,
    ],
  },
};
