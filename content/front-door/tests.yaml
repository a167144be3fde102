# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
proxy:
  alternatives:
    - - docker stack deploy -c front.yml front
      - docker service update -q --constraint-add node.role==manager front_proxy
      - { file: /root/front.yml, from: proxy/front.yml }
  nearMisses:
    - actions:
        - docker stack deploy -c front.yml front
      unmet: { service: front_proxy, constraint: node.role==manager }
    - actions:
        - docker stack deploy -c front.yml front
        - docker service update -q --constraint-add node.role==manager front_proxy
      unmet: in-the-file
  expects:
    - at: start
      run: docker service create -q --name t --constraint node.role==worker --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:v3.6 --providers.swarm >/dev/null; docker service logs t 2>&1
      stdout: This node is not a swarm manager.

route:
  alternatives:
    - - file: /root/site.yml
        from: route/site.yml
      - docker stack deploy -c site.yml site
      - until: { service: front_proxy, stable-for: 16s }
      - "curl -H 'Host: shop.lab.test' http://swarm-worker2"
  nearMisses:
    - actions:
        - file: /root/site.yml
          content: |
            services:
              shop:
                image: demo/web:1.0
                hostname: shop
                networks: [edge]
                labels:
                  traefik.enable: "true"
                  traefik.http.routers.shop.rule: Host(`shop.lab.test`)
                  traefik.http.services.shop.loadbalancer.server.port: "80"
                deploy:
                  replicas: 2
                  update_config: {order: start-first}
              blog:
                image: demo/web:1.0
                hostname: blog
                networks: [edge]
                deploy:
                  replicas: 2
                  labels:
                    traefik.enable: "true"
                    traefik.http.routers.blog.rule: Host(`blog.lab.test`)
            networks:
              edge: {external: true}
        - docker stack deploy -c site.yml site
        - until: { service: front_proxy, stable-for: 16s }
        - curl http://shop.lab.test
      unmet: { proxy: front_proxy, forwards-to: site_shop }
      message:
        en: front_proxy hasn't forwarded a request from port 80 to site_shop yet.
        ko: front_proxy가 80번 포트로 온 요청을 아직 site_shop으로 전달하지 않았어요.
    - actions:
        - docker service update -q --publish-add 8080:80 site_shop
        - curl localhost:8080
      unmet: { proxy: front_proxy, forwards-to: site_shop }
  expects:
    - at: start
      run: curl http://shop.lab.test
      stdout: 404 page not found

port-missing:
  alternatives:
    - - docker service update -q --label-add traefik.http.services.blog.loadbalancer.server.port=80 site_blog
      - { file: /root/site.yml, from: port-missing/site.yml }
      - until: { service: front_proxy, stable-for: 16s }
      - curl http://blog.lab.test
  nearMisses:
    - actions:
        - docker service update -q --force site_blog
        - until: { service: front_proxy, stable-for: 16s }
        - curl http://blog.lab.test
      unmet: { proxy: front_proxy, forwards-to: site_blog }
    - actions:
        - docker service update -q --label-add traefik.http.services.blog.loadbalancer.server.port=80 site_blog
        - until: { service: front_proxy, stable-for: 16s }
        - curl http://blog.lab.test
      unmet: in-the-file
    - actions:
        - { file: /root/site.yml, from: port-missing/site.yml }
        - sed -i s/services.blog/services.shop/ site.yml
        - docker stack deploy -c site.yml site
        - until: { service: front_proxy, stable-for: 16s }
        - for i in 1 2 3 4; do curl http://blog.lab.test; done
      unmet: apart
  expects:
    - at: start
      run: curl http://blog.lab.test
      stdout: 404 page not found
    - at: start
      run: docker service logs --raw --tail 2 front_proxy
      stdout: port is missing

tls:
  alternatives:
    - - openssl genrsa -out site.key
      - openssl req -x509 -key site.key -out site.crt -subj /CN=shop -addext 'subjectAltName=DNS:shop.lab.test'
      - docker stack deploy -c front.yml -c secure.yml front
      - until: { service: front_proxy, stable-for: 3s }
      - curl -L --cacert site.crt http://shop.lab.test
  nearMisses:
    # Without the option, the names are not in the certificate.
    - actions:
        - openssl req -x509 -newkey rsa:2048 -noenc -keyout site.key -out site.crt -subj /CN=lab
        - docker stack deploy -c front.yml -c secure.yml front
        - until: { service: front_proxy, stable-for: 3s }
        - curl --cacert site.crt https://shop.lab.test
        - curl http://shop.lab.test
      unmet: { proxy: front_proxy, forwards-to: site_shop, port: 443 }
    - actions:
        - openssl req -x509 -newkey rsa:2048 -noenc -keyout site.key -out site.crt -subj /CN=lab -addext 'subjectAltName=DNS:*.lab.test'
        - docker stack deploy -c front.yml -c secure.yml front
        - until: { service: front_proxy, stable-for: 3s }
        - curl --cacert site.crt https://shop.lab.test
      unmet: { proxy: front_proxy, redirects: true }
  expects:
    - run: curl https://shop.lab.test
      stderr: 'SSL certificate problem: self-signed certificate'
      exit: 60
    - run: openssl x509 -in site.crt -noout -ext subjectAltName
      stdout: DNS:*.lab.test

caller:
  alternatives:
    - - docker service update -q --publish-rm 443 --publish-add mode=host,published=443,target=443 front_proxy
      - until: { service: front_proxy, stable-for: 3s }
      - host: swarm-worker1
        run: curl --cacert site.crt https://shop.lab.test
  nearMisses:
    - actions:
        - host: swarm-worker1
          run: curl --cacert site.crt https://shop.lab.test
      unmet: { proxy: front_proxy, passes-client-ip-to: site_shop }
  expects:
    - at: start
      host: swarm-worker1
      run: curl --cacert site.crt https://shop.lab.test
      stdout: web 1.0 shop from 10.0.0.
    - host: swarm-worker1
      run: curl --cacert site.crt https://shop.lab.test
      stdout: web 1.0 shop from 192.168.99.102

release:
  alternatives:
    - - docker service update -q --label-add traefik.swarm.lbswarm=true site_shop
      - until: { service: front_proxy, stable-for: 16s }
      - docker service update --image demo/web:1.1 site_shop -q
      - sleep 5
  nearMisses:
    - actions:
        - docker service update --image demo/web:1.1 site_shop
        - sleep 10
      unmet: { service: site_shop, zero-downtime: true, grace-period: 15s, proxy: front_proxy }

managers:
  alternatives:
    - - { file: /root/front.yml, from: managers/front.yml }
      - docker stack rm front; sleep 15
      - docker stack deploy --detach=false -c front.yml -c secure.yml front
  nearMisses:
    # A service's mode can't change.
    - actions:
        - { file: /root/front.yml, from: managers/front.yml }
        - docker stack deploy -c front.yml -c secure.yml front
      unmet: everywhere
    - actions:
        - { file: /root/front.yml, from: managers/front.yml }
        - docker service rm front_proxy
        - docker stack deploy --detach=false -c front.yml front
      unmet: answers

renew:
  alternatives:
    - - "sed -i 's/{file: site.crt}/{file: site.crt, name: crt2}/; s/{file: site.key}/{file: site.key, name: key2}/' secure.yml"
      - docker stack deploy -c front.yml -c secure.yml front
      - sleep 40
  nearMisses:
    - actions:
        - docker service update -q --force front_proxy
      unmet: renewed
    - actions:
        - docker secret create crt2 site.crt; docker secret create key2 site.key
        - docker service update -q --secret-rm front_site.crt --secret-rm front_site.key --secret-add source=crt2,target=site.crt --secret-add source=key2,target=site.key front_proxy
      unmet: in-the-file
  expects:
    - at: start
      run: docker stack deploy -c front.yml -c secure.yml front
      stderr: only updates to Labels are allowed
      exit: 1

on-your-own:
  nearMisses:
    - actions:
        - docker service update -q --label-add traefik.enable=true --label-add 'traefik.http.routers.docs.rule=Host(`docs.lab.test`)' docs
        - until: { service: front_proxy, stable-for: 16s }
        - curl --cacert site.crt https://docs.lab.test
      unmet: { proxy: front_proxy, forwards-to: docs, port: 443 }
    - actions:
        - docker service update -q --publish-add 8443:80 docs
        - curl http://localhost:8443
      unmet: { proxy: front_proxy, forwards-to: docs, port: 443 }
