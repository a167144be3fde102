import {
  behind,
  conv,
  defineLesson,
  img,
  mounted,
  only,
  redirects,
  released,
  stable,
  tellsCaller,
  underLoad,
  viaVip,
  type Action,
  type Command,
} from '../../src/lessons/index.ts';
import { door, secure, site, tls } from './files.ts';
import { predictions } from './predictions.ts';

const write = (name: string, content: string): Action => ({
  type: 'file.write',
  host: 'swarm-manager',
  path: `/root/${name}`,
  content,
});
const guest = (line: string): Command => ({ host: 'swarm-worker1', line });

const deployDoor = 'docker stack deploy -c front.yml front';
const deploySite = 'docker stack deploy -c site.yml site';
/** Traefik reads the labels of services every 15 seconds. */
const noticed: Action = { until: stable('front_proxy', 16) };
const started: Action = { until: stable('front_proxy', 3) };
const ask = (name: string): string => `curl http://${name}.lab.test`;
const log = 'docker service logs --raw --tail 2 front_proxy';

const makeCertificate =
  "openssl req -x509 -newkey rsa:2048 -noenc -keyout site.key -out site.crt -subj /CN=lab -addext 'subjectAltName=DNS:*.lab.test'";
const deploySecure = 'docker stack deploy -c front.yml -c secure.yml front';
const askSafely = (name: string): string => `curl --cacert site.crt https://${name}.lab.test`;

const followed = 'curl -iL --cacert site.crt http://shop.lab.test';

const requests = `for i in $(seq 60); do ${askSafely('shop')}; sleep 0.5; done &`;
const release = 'docker service update --image demo/web:1.1 site_shop';

const opened = 'docs';
const addLabels = (port: boolean): string =>
  `docker service update -q --label-add traefik.enable=true --label-add 'traefik.http.routers.docs.rule=Host(\`docs.lab.test\`)' ${port ? '--label-add traefik.http.services.docs.loadbalancer.server.port=80 ' : ''}${opened}`;

const proxy = 'front_proxy';
const viaDoor = behind(proxy, 'site_shop').name;
/** The proxy may use the addresses of stopped tasks until it reads them again. */
const noneLost = released('site_shop', 15, proxy);

export default defineLesson({
  id: 'front-door',
  number: 26,
  title: { ko: '한 입구로 여러 서비스를', en: 'One front door' },
  minutes: 15,
  start: 'S3',
  setup: [
    'for h in swarm-manager swarm-worker1 swarm-worker2; do ssh $h "echo \'192.168.99.101 shop.lab.test blog.lab.test docs.lab.test\' >> /etc/hosts"; done',
    'docker network create -d overlay edge',
    write('front.yml', door()),
    write('site.yml', site()),
    deploySite,
    { until: conv('site_shop', 2) },
    { until: conv('site_blog', 2) },
  ],
  steps: [
    {
      id: 'proxy',
      title: { ko: '프록시를 매니저에 띄워요', en: 'Run the proxy on a manager' },
      goal: {
        ko: '`front.yml`의 `proxy`가 매니저에서만 실행되게 배포해요.',
        en: 'Deploy `front.yml` so that `proxy` only runs on managers.',
      },
      checks: [conv(proxy, 1), only(proxy, 'node.role==manager')],
      hint: {
        ko: '스택 파일에서 제약 조건은 `deploy:` 아래의 `placement:`에 적어요.',
        en: 'In a stack file, constraints belong to `placement:` under `deploy:`.',
      },
      solution: [write('front.yml', door({ pinned: true })), deployDoor],
      alternatives: [[deployDoor, `docker service update -q --constraint-add node.role==manager ${proxy}`]],
      nearMisses: [{ actions: [deployDoor], unmet: `only(${proxy},node.role==manager)` }],
      expects: [
        {
          at: 'start',
          run: `docker service create -q --name t --constraint node.role==worker --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:v3.5 --providers.swarm >/dev/null; docker service logs t 2>&1`,
          stdout: 'This node is not a swarm manager.',
        },
      ],
      outputs: { constraint: { run: "grep -A 2 '^    deploy' front.yml", mark: /node.role/ } },
      predictions: { 'read-only': predictions.readOnly },
    },
    {
      id: 'route',
      title: { ko: '이름에 맞는 서비스로 보내요', en: 'Route by name' },
      goal: {
        ko: '`http://shop.lab.test`로 보낸 요청에 `shop`이 응답하게 해요.',
        en: 'Make `shop` answer requests to `http://shop.lab.test`.',
      },
      checks: [behind(proxy, 'site_shop')],
      hint: {
        ko: '404가 나오면 라벨의 위치를 확인하고, 배포한 지 15초가 지났는지 보세요.',
        en: 'If you get a 404, check where the labels are, and whether 15 seconds have passed since you deployed.',
      },
      solution: [write('site.yml', site({ shop: 'service' })), deploySite, noticed, ask('shop')],
      alternatives: [
        [
          write('site.yml', site({ shop: 'service' })),
          deploySite,
          noticed,
          "curl -H 'Host: shop.lab.test' http://swarm-worker2",
        ],
      ],
      nearMisses: [
        {
          actions: [write('site.yml', site({ shop: 'container' })), deploySite, noticed, ask('shop')],
          unmet: viaDoor,
          message: {
            ko: '아직 front_proxy가 80번 포트로 온 요청을 site_shop으로 전달한 적이 없어요.',
            en: 'front_proxy has not passed a request on port 80 to site_shop yet.',
          },
        },
        {
          actions: ['docker service update -q --publish-add 8080:80 site_shop', 'curl localhost:8080'],
          unmet: viaDoor,
        },
      ],
      expects: [{ at: 'start', run: ask('shop'), stdout: '404 page not found' }],
      outputs: { labels: { run: "sed -n '/^  shop/,/^  blog/p' site.yml | grep -A 3 labels", mark: /labels/ } },
      predictions: { 'which-labels': predictions.whichLabels },
    },
    {
      id: 'port-missing',
      title: { ko: '404의 이유를 로그에서 찾아요', en: 'Find the reason for a 404' },
      goal: {
        ko: '`http://blog.lab.test`로 보낸 요청에 `blog`가 응답하게 해요.',
        en: 'Make `blog` answer requests to `http://blog.lab.test`.',
      },
      checks: [behind(proxy, 'site_blog')],
      hint: {
        ko: '`site.yml`에서 `shop`의 라벨과 `blog`의 라벨을 비교해 보세요.',
        en: 'Compare the labels of `shop` and `blog` in `site.yml`.',
      },
      solution: [
        ask('blog'),
        log,
        write('site.yml', site({ shop: 'service', blogPort: true })),
        deploySite,
        noticed,
        ask('blog'),
      ],
      alternatives: [
        [
          'docker service update -q --label-add traefik.http.services.blog.loadbalancer.server.port=80 site_blog',
          noticed,
          ask('blog'),
        ],
      ],
      nearMisses: [
        {
          actions: ['docker service update -q --force site_blog', noticed, ask('blog')],
          unmet: behind(proxy, 'site_blog').name,
        },
      ],
      expects: [
        { at: 'start', run: ask('blog'), stdout: '404 page not found' },
        { at: 'start', run: log, stdout: 'port is missing' },
      ],
      outputs: {
        log: { at: 'start', run: `${log} 2>&1 | tail -1`, mark: /port is missing/ },
        labels: { at: 'start', run: "sed -n '/^  blog/,$p' site.yml | grep -A 2 labels" },
      },
      predictions: { 'whose-port': predictions.whosePort },
    },
    {
      id: 'tls',
      title: { ko: '인증서를 시크릿으로 전달해요', en: 'Pass the certificate as a secret' },
      goal: {
        ko: '`shop`이 HTTPS로 응답하고, HTTP 요청은 HTTPS로 넘어가게 해요.',
        en: 'Make `shop` answer over HTTPS, and redirect HTTP to it.',
      },
      setup: [write('secure.yml', secure), write('tls.yml', tls)],
      checks: [
        mounted(proxy, 'secret', 'front_site.key', '/run/secrets/site.key'),
        behind(proxy, 'site_shop', 443),
        redirects(proxy),
      ],
      hint: {
        ko: '배포한 뒤 `http://`로 시작하는 주소에 요청하고, `-L`로 따라가 보세요.',
        en: 'After the deployment, ask for the address with `http://`, and follow the redirect with `-L`.',
      },
      solution: [makeCertificate, deploySecure, started, followed],
      alternatives: [
        [
          'openssl genrsa -out site.key',
          "openssl req -x509 -key site.key -out site.crt -subj /CN=shop -addext 'subjectAltName=DNS:shop.lab.test'",
          deploySecure,
          started,
          `curl -L --cacert site.crt http://shop.lab.test`,
        ],
      ],
      nearMisses: [
        {
          // Without the option, the names are not in the certificate.
          actions: [makeCertificate.replace(/ -addext.*/, ''), deploySecure, started, askSafely('shop'), ask('shop')],
          unmet: behind(proxy, 'site_shop', 443).name,
        },
        { actions: [makeCertificate, deploySecure, started, askSafely('shop')], unmet: `redirects(${proxy})` },
      ],
      expects: [
        { run: 'curl https://shop.lab.test', stderr: 'SSL certificate problem: self-signed certificate', exit: 60 },
        { run: 'openssl x509 -in site.crt -noout -ext subjectAltName', stdout: 'DNS:*.lab.test' },
      ],
      predictions: { 'own-certificate': predictions.ownCertificate },
    },
    {
      id: 'caller',
      title: { ko: '방문자의 주소를 남겨요', en: "Keep the visitor's address" },
      goal: {
        ko: '`shop`의 응답에 요청한 호스트의 주소가 나오게 해요.',
        en: 'Make the answer of `shop` name the host that asked.',
      },
      setup: [guest("ssh swarm-manager 'cat *.crt' > site.crt")],
      checks: [tellsCaller(proxy, 'site_shop')],
      hint: {
        ko: '인그레스를 거치면 주소가 바뀌어요. 포트를 `mode: host`로 공개하세요.',
        en: 'Ingress replaces the address. Publish the ports with `mode: host`.',
      },
      solution: [
        guest(askSafely('shop')),
        write('front.yml', door({ pinned: true, host: true })),
        deploySecure,
        started,
        guest(askSafely('shop')),
      ],
      alternatives: [
        [
          `docker service update -q --publish-rm 443 --publish-add mode=host,published=443,target=443 ${proxy}`,
          started,
          guest(askSafely('shop')),
        ],
      ],
      nearMisses: [{ actions: [guest(askSafely('shop'))], unmet: `tellsCaller(${proxy},site_shop)` }],
      expects: [
        { at: 'start', run: guest(askSafely('shop')), stdout: 'web 1.0 shop from 10.0.0.' },
        { run: guest(askSafely('shop')), stdout: 'web 1.0 shop from 192.168.99.102' },
      ],
      outputs: {
        ports: { run: 'grep -A 2 ports: front.yml', mark: /host/ },
      },
      predictions: { 'whose-address': predictions.whoseAddress },
    },
    {
      id: 'release',
      title: { ko: '요청을 놓치지 않고 배포해요', en: 'Release without losing a request' },
      goal: {
        ko: '요청을 VIP로 보내면서 `shop`을 1.1로 바꾸고, 하나도 놓치지 않아요.',
        en: 'Update `shop` to 1.1 under load, via its VIP, losing no request.',
      },
      checks: [
        conv('site_shop', 2),
        img('site_shop', 'demo/web:1.1'),
        // Without the label, a few requests can get through by luck.
        viaVip(proxy, 'site_shop'),
        underLoad('site_shop', proxy),
        noneLost,
      ],
      hint: {
        ko: '라벨을 배포하고 15초가 지난 뒤에 업데이트하세요. 이미 1.1이라면 요청을 보내면서 `--force`로 다시 업데이트하세요.',
        en: 'Deploy the label, and wait 15 seconds before the update. If `shop` is already on 1.1, send requests again and repeat the update with `--force`.',
      },
      solution: [
        write('site.yml', site({ shop: 'service', blogPort: true, balanced: true })),
        deploySite,
        noticed,
        guest(requests),
        release,
        { until: stable('site_shop', 5) },
      ],
      alternatives: [
        [
          'docker service update -q --label-add traefik.swarm.lbswarm=true site_shop',
          noticed,
          { host: 'swarm-worker2', line: `ssh swarm-manager cat site.crt > site.crt; ${requests}` },
          `${release} -q`,
          'sleep 5',
        ],
      ],
      nearMisses: [
        { actions: [guest(requests), release, 'sleep 10'], unmet: noneLost.name },
        { actions: [release], unmet: underLoad('site_shop', proxy).name },
      ],
      outputs: { label: { run: 'grep lbswarm site.yml' } },
      predictions: { 'old-addresses': predictions.oldAddresses },
    },
    {
      id: 'on-your-own',
      own: true,
      title: { ko: '새 서비스를 입구에 연결해요', en: 'Put a new service behind the door' },
      goal: {
        ko: '`https://docs.lab.test`로 보낸 요청에 `docs`가 응답하게 해요.',
        en: 'Make `docs` answer requests to `https://docs.lab.test`.',
      },
      setup: [
        'docker service create -d --name docs --hostname docs --network edge demo/web:1.0',
        { until: conv('docs', 1) },
      ],
      checks: [behind(proxy, 'docs', 443)],
      hint: {
        ko: '`docker service update`의 `--label-add`로도 서비스에 라벨을 붙일 수 있어요. 라벨이 세 개 필요해요.',
        en: '`docker service update --label-add` gives a service labels, too. It needs three.',
      },
      solution: [addLabels(true), noticed, askSafely('docs')],
      nearMisses: [
        { actions: [addLabels(false), noticed, askSafely('docs')], unmet: behind(proxy, 'docs', 443).name },
        {
          actions: ['docker service update -q --publish-add 8443:80 docs', 'curl http://localhost:8443'],
          unmet: behind(proxy, 'docs', 443).name,
        },
      ],
    },
  ],
});
