# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: curl -s localhost:8080
    stdout: |
      bad address 'db'

healthy:
  - run: curl -s localhost:8080
    stdout: |
      with db

nearMisses:
  - actions:
      - docker service update --publish-add 6379:6379 data_db
    unmet: { service: front_api, resolves: db, to: data_db }
    message:
      en: front_api can't reach db.
      ko: front_api에서 db를 호출할 수 없어요.
  - actions:
      - docker network create -d overlay shared
      - docker service update --network-add shared front_api
      - docker service update --network-add shared data_db
    unmet: { service: front_api, resolves: db, to: data_db }
    message:
      en: front_api can't reach db.
      ko: front_api에서 db를 호출할 수 없어요.
  # This starts a second database, without the data of the first.
  - actions:
      - docker stack deploy -d -c front.yml -c data.yml front
    unmet: { service: front_api, resolves: db, to: data_db }
    message:
      en: From front_api, db resolves to front_db.
      ko: front_api에서 db를 조회하면 front_db가 나와요.
