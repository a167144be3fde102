# yaml-language-server: $schema=../public/schemas/course.json
title: Swarmbox
description:
  en: Docker Swarm, learned in a browser tab.
  ko: 브라우저 탭에서 배우는 Docker Swarm.

parts:
  - title:
      en: Part 1 · First steps
      ko: 1부 시작하기
    lessons:
      - first-swarm
      - services-and-tasks
      - service-modes
  - title:
      en: Part 2 · Failure and change
      ko: 2부 장애와 변화
    lessons:
      - self-healing
      - node-failure
      - rebalancing
      - rolling-updates
      - failed-updates
      - health-checks
      - stacks
  - title:
      en: Part 3 · Configuration and data
      ko: 3부 설정과 데이터
    lessons:
      - secrets
      - configs
      - volumes
  - title:
      en: Part 4 · Networks
      ko: 4부 네트워크
    lessons:
      - ingress
      - overlay-networks
      - service-discovery
  - title:
      en: Part 5 · Operating
      ko: 5부 운영
    lessons:
      - nodes
      - placement
      - stack-data
      - jobs
      - quorum
      - operations
  - title:
      en: Part 6 · At work
      ko: 6부 실무
    lessons:
      - front-door
      - delivery
      - upgrades
      - watching
      - network-faults
  - title:
      en: Capstone
      ko: 마무리
    lessons:
      - voting-app
