# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 26
minutes: 32
highlights: [stack deploy, curl --cacert]

revisions:
  - [proxy, route, port-missing, tls, caller, release, on-your-own]

setup:
  - for h in swarm-manager swarm-worker1 swarm-worker2; do ssh $h "echo '192.168.99.101 shop.lab.test blog.lab.test docs.lab.test' >> /etc/hosts"; done
  - docker network create -d overlay edge
  - file: /root/front.yml
    from: front.yml
  - file: /root/site.yml
    from: site.yml
  - docker stack deploy -c site.yml site
  - until: { service: site_shop, running: 2 }
  - until: { service: site_blog, running: 2 }

steps:
  proxy:
    diagram: routes
    checks:
      - { service: front_proxy, running: 1 }
      - { service: front_proxy, constraint: node.role==manager, id: on-a-manager }
      - { id: in-the-file, run: 'grep -q constraints front.yml', quiet: true, since: 2 }
    conditions:
      listening: { service: front_proxy, running: 1, constraint: node.role==manager }
    solution:
      - file: /root/front.yml
        from: proxy/front.yml
      - docker stack deploy -c front.yml front
    outputs:
      constraint:
        run: grep -A 2 '^    deploy' front.yml
        mark: node.role

  route:
    diagram: routes
    checks:
      - { proxy: front_proxy, forwards-to: site_shop }
    solution:
      - file: /root/site.yml
        from: route/site.yml
      - docker stack deploy -c site.yml site
      # Traefik reads the labels of services every 15 seconds.
      - until: { service: front_proxy, stable-for: 16s }
      - curl http://shop.lab.test
    outputs:
      labels:
        run: sed -n '/^  shop/,/^  blog/p' site.yml | grep -A 3 labels
        mark: labels

  port-missing:
    diagram: routes
    checks:
      - { proxy: front_proxy, forwards-to: site_blog }
      - { id: in-the-file, run: 'test $(grep -c server.port site.yml) -ge 2', quiet: true, since: 2 }
      - id: apart
        run: '! for i in 1 2 3 4; do curl -s -m 3 http://shop.lab.test; done | grep -qw blog'
        quiet: true
        since: 3
    solution:
      - curl http://blog.lab.test
      - docker service logs --raw --tail 2 front_proxy
      - file: /root/site.yml
        from: port-missing/site.yml
      - docker stack deploy -c site.yml site
      - until: { service: front_proxy, stable-for: 16s }
      - curl http://blog.lab.test
    outputs:
      log:
        at: start
        run: docker service logs --raw --tail 2 front_proxy 2>&1 | tail -1
        mark: port is missing
      labels:
        at: start
        run: sed -n '/^  blog/,$p' site.yml | grep -A 2 labels

  tls:
    diagram: routes
    setup:
      - file: /root/secure.yml
        from: secure.yml
      - file: /root/tls.yml
        from: tls.yml
    checks:
      - { service: front_proxy, secret: front_site.key, target: /run/secrets/site.key }
      - { proxy: front_proxy, forwards-to: site_shop, port: 443, redirects: true }
    solution:
      - openssl req -x509 -newkey rsa:2048 -noenc -keyout site.key -out site.crt -subj /CN=lab -addext 'subjectAltName=DNS:*.lab.test'
      - docker stack deploy -c front.yml -c secure.yml front
      - until: { service: front_proxy, stable-for: 3s }
      - curl -iL --cacert site.crt http://shop.lab.test

  caller:
    diagram: networks
    focus: [front_proxy, ingress]
    setup:
      - host: swarm-worker1
        run: ssh swarm-manager 'cat *.crt' > site.crt
    checks:
      - { proxy: front_proxy, passes-client-ip-to: site_shop }
      - {
          id: still-redirects,
          run: 'curl -sI -m 3 http://shop.lab.test',
          prints: 'Location: https',
          quiet: true,
          since: 2,
        }
    conditions:
      real-address:
        - { proxy: front_proxy, passes-client-ip-to: site_shop }
        - { service: front_proxy, running: all }
    solution:
      - host: swarm-worker1
        run: curl --cacert site.crt https://shop.lab.test
      - file: /root/front.yml
        from: caller/front.yml
      - docker stack deploy -c front.yml -c secure.yml front
      - until: { service: front_proxy, stable-for: 3s }
      - host: swarm-worker1
        run: curl --cacert site.crt https://shop.lab.test
    outputs:
      ports:
        run: 'grep -A 2 ports: front.yml'
        mark: host

  release:
    diagram: routes
    setup:
      - { visitors: 443, domain: shop.lab.test, trust: /root/site.crt }
    checks:
      - { service: site_shop, running: 2, image: demo/web:1.1 }
      # Without the label, a few requests can get through by luck.
      - { proxy: front_proxy, uses-vip-of: site_shop, id: stable-address }
      - { service: site_shop, updated-under-load: true, proxy: front_proxy }
      # The proxy may use the addresses of stopped tasks until it reads them again.
      - { service: site_shop, zero-downtime: true, grace-period: 15s, proxy: front_proxy }
    conditions:
      steady:
        - { proxy: front_proxy, uses-vip-of: site_shop }
        - { service: site_shop, image: demo/web:1.1, running: 2 }
    solution:
      - file: /root/site.yml
        from: release/site.yml
      - docker stack deploy -c site.yml site
      - until: { service: front_proxy, stable-for: 16s }
      - docker service update --image demo/web:1.1 site_shop
      - until: { service: site_shop, stable-for: 5s }
    outputs:
      label:
        run: grep lbswarm site.yml

  managers:
    diagram: routes
    setup:
      - visitors: off
      - docker node promote swarm-worker1 swarm-worker2
      - until: { swarm: { managers: 3 } }
    checks:
      - { id: everywhere, service: front_proxy, mode: global, running: 3 }
      - { service: front_proxy, constraint: node.role==manager, quiet: true }
      - id: answers
        run: for n in 1 2 3; do curl -fs -m 3 --cacert site.crt --resolve shop.lab.test:443:192.168.99.10$n https://shop.lab.test > /dev/null || exit; done
        quiet: true
    solution:
      - { file: /root/front.yml, from: managers/front.yml }
      - docker service rm front_proxy
      - docker stack deploy --detach=false -c front.yml -c secure.yml front
      - until: { service: front_proxy, stable-for: 3s }
      - for n in 1 2 3; do curl -sS --cacert site.crt --resolve shop.lab.test:443:192.168.99.10$n https://shop.lab.test; done

  renew:
    diagram: data
    focus: front_proxy
    setup:
      - openssl req -x509 -newkey rsa:2048 -noenc -days 90 -keyout site.key -out site.crt -subj /CN=lab -addext 'subjectAltName=DNS:*.lab.test' 2> /dev/null
    checks:
      - id: renewed
        run: for n in 1 2 3; do curl -fs -m 3 --cacert site.crt --resolve shop.lab.test:443:192.168.99.10$n https://shop.lab.test > /dev/null || exit; done
      - { service: front_proxy, running: 3 }
      - { id: in-the-file, run: 'docker stack deploy -d -c front.yml -c secure.yml front', quiet: true }
    solution:
      - { file: /root/secure.yml, from: renew/secure.yml }
      - docker stack deploy --detach=false -c front.yml -c secure.yml front
      - until: { service: front_proxy, stable-for: 3s }
      - for n in 1 2 3; do curl -sS --cacert site.crt --resolve shop.lab.test:443:192.168.99.10$n https://shop.lab.test; done

  on-your-own:
    diagram: routes
    own: true
    variants:
      - { docs: manual, docs.lab.test: docs.lab.test }
      - { docs: wiki, docs.lab.test: docs.lab.test }
    setup:
      - visitors: off
      - docker service create -d --name docs --hostname docs --network edge demo/web:1.0
      - until: { service: docs, running: 1 }
    checks:
      - { proxy: front_proxy, forwards-to: docs, port: 443 }
      - { tasks: front_proxy, kept: true, quiet: true, since: 2 }
      # Traefik may not have read the latest labels yet.
      - { id: domain, run: 'sleep 16; curl -sk -m 3 https://docs.lab.test | grep -q "^web "', quiet: true, since: 2 }
      - id: apart
        run: '! for i in 1 2 3; do curl -sk -m 3 https://docs.lab.test; done | grep -qwE "shop|blog"'
        quiet: true
        since: 3
    solution:
      - docker service update -q --label-add traefik.enable=true --label-add 'traefik.http.routers.docs.rule=Host(`docs.lab.test`)' --label-add traefik.http.services.docs.loadbalancer.server.port=80 docs
      - until: { service: front_proxy, stable-for: 16s }
      - curl --cacert site.crt https://docs.lab.test
