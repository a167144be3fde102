# yaml-language-server: $schema=../public/schemas/course.json
title: Swarmbox
description:
  en: Docker Swarm, learned in a browser tab.
  ko: 브라우저 탭에서 배우는 Docker Swarm.

engine: 29

core:
  - first-swarm
  - services-and-tasks
  - service-modes
  - self-healing
  - node-failure
  - rolling-updates
  - failed-updates
  - secrets
  - ingress
  - overlay-networks
  - service-discovery

parts:
  - title:
      en: Part 1 · First steps
      ko: 1부 시작하기
    outcome:
      en: Build a swarm, run a service on it, and scale it or run it on every node.
      ko: 스웜을 만들어 서비스를 띄우고, 태스크 수를 조절하거나 모든 노드에서 실행할 수 있어요.
    lessons:
      - containers
      - first-swarm
      - services-and-tasks
      - service-modes
      - shop-servers
  - title:
      en: Part 2 · Failure and change
      ko: 2부 장애와 변화
    outcome:
      en: Keep an app running through crashes, lost nodes and bad releases, and deploy it from one file.
      ko: 컨테이너나 노드가 죽거나 배포가 실패해도 앱을 유지하고, 파일 하나로 배포할 수 있어요.
    lessons:
      - self-healing
      - node-failure
      - rebalancing
      - rolling-updates
      - failed-updates
      - health-checks
      - stacks
      - shop-releases
  - title:
      en: Part 3 · Configuration and data
      ko: 3부 설정과 데이터
    outcome:
      en: Give a service its passwords, configuration and storage without rebuilding its image.
      ko: 이미지를 다시 빌드하지 않고도 서비스에 비밀번호와 설정, 저장 공간을 줄 수 있어요.
    lessons:
      - secrets
      - configs
      - volumes
      - shop-orders
  - title:
      en: Part 4 · Networks
      ko: 4부 네트워크
    outcome:
      en: Follow a request from a published port to a task, and connect services privately by name.
      ko: 공개한 포트에서 태스크까지 요청의 경로를 따라가고, 서비스끼리 내부망에서 이름으로 통신하게 할 수 있어요.
    lessons:
      - ingress
      - overlay-networks
      - service-discovery
      - shop-payments
  - title:
      en: Part 5 · Operating
      ko: 5부 운영
    outcome:
      en: Maintain nodes, decide where tasks run, and recover a swarm that has lost its quorum.
      ko: 노드를 점검하고, 태스크의 배치를 정하고, 쿼럼을 잃은 스웜을 복구할 수 있어요.
    lessons:
      - nodes
      - placement
      - stack-data
      - jobs
      - quorum
      - operations
      - shop-vacation
  - title:
      en: Part 6 · At work
      ko: 6부 실무
    outcome:
      en: Run a swarm in production, with a reverse proxy, a release pipeline, backups and alerts.
      ko: 리버스 프록시와 배포 파이프라인, 백업, 알림을 갖추고 스웜을 운영할 수 있어요.
    lessons:
      - front-door
      - delivery
      - upgrades
      - watching
      - shop-production
  - title:
      en: Network troubleshooting
      ko: 네트워크 장애 진단
    outcome:
      en: Find out why services can't reach each other, from blocked ports to lost packets.
      ko: 막힌 포트부터 사라지는 패킷까지, 서비스끼리 통신이 안 되는 원인을 찾을 수 있어요.
    optional: true
    lessons:
      - network-faults
  - title:
      en: Capstone
      ko: 마무리
    outcome:
      en: Take a whole app from a half-finished stack file to production, and hand it over.
      ko: 미완성 스택 파일로 시작해 앱 전체를 운영 환경에 올리고 인수인계할 수 있어요.
    optional: true
    lessons:
      - voting-app
  - title:
      en: Your own app
      ko: 내 앱 옮기기
    outcome:
      en: Move a Compose app and its data to a swarm, and release it there without failed requests.
      ko: Compose로 운영하던 앱과 데이터를 스웜으로 옮기고, 무중단으로 배포할 수 있어요.
    optional: true
    lessons:
      - compose-to-swarm
