# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 8
after: service-discovery
stars: 2
diagram: networks
focus: [front_api, data_db]
diagnosisStep: 6

setup:
  - file: /root/front.yml
    from: front.yml
  - file: /root/data.yml
    from: data.yml
  - docker stack deploy -d -c front.yml front; docker stack deploy -d -c data.yml data
  - until: { stack: front, services: 1 }
  - until: { stack: data, services: 1 }
  - sleep 5

checks:
  - { service: front_api, resolves: db, to: data_db }
  - { service: data_db, publish: none }
  - { stack: front, services: 1 }
  - { stack: data, services: 1 }

solutions:
  attach-api-network:
    - docker service update --network-add data_default front_api
  let-both-stacks:
    - docker network create -d overlay shared
    - "printf 'networks:\\n  default:\\n    name: shared\\n    external: true\\n' | tee -a front.yml >> data.yml"
    - docker stack deploy -d -c front.yml front; docker stack deploy -d -c data.yml data
