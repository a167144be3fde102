import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from '../fixtures.ts';
import { createSearch, type SearchEntry } from '../../../src/ui/search/search.ts';

/*
 * Queries of learners, with the step that must be found: in the first position, or among the first three. These tests
 * need no page.
 */

const first: Record<string, Record<string, string>> = {
  ko: {
    스케일: 'service-modes/#scale-up',
    '서비스를 스케일하기': 'service-modes/#scale-up',
    '레플리카 늘리기': 'service-modes/#scale-up',
    무중단: 'rolling-updates/#no-gap',
    '무중단 배포': 'rolling-updates/#no-gap',
    롤백: 'failed-updates/#rollback',
    롤벡: 'failed-updates/#rollback',
    롤링업데이트: 'rolling-updates/#update',
    '서비스 삭제': 'services-and-tasks/#remove',
    '노드 추가': 'first-swarm/#join-one',
    '스웜에서 노드를 제거': 'nodes/#leave',
    볼륨: 'volumes/#mount',
    비밀번호: 'secrets/#make',
    헬스체크: 'health-checks/#add-check',
    '포트 충돌': 'ingress/#busy-port',
    '포트를 열기': 'ingress/#publish',
    로드밸런서: 'ingress/#any-door',
    '매니저가 죽으면': 'quorum/#leader-dies',
    드레인: 'nodes/#drain',
    '도커 컴포즈': 'stacks/#deploy',
    '메모리 제한': 'placement/#reserve',
    로그: 'watching/#full',
    '로그 보기': 'operations/#logs',
    쿠버네티스: 'swarm-vs-kubernetes/',
    플레이그라운드: 'lab/',
    온콜: 'on-call/',
    샌드박스: 'lab/',
    실습장: 'lab/',
    '내 스웜 가져오기': 'lab/',
    '스웜 복제': 'lab/',
    리허설: 'rehearse/',
    드라이런: 'rehearse/',
    크론: 'jobs/#once',
    'port already in use': 'guide/common-errors/#port-in-use',
  },
  en: {
    'port already in use': 'guide/common-errors/#port-in-use',
    "Error response from daemon: rpc error: code = InvalidArgument desc = port '80' is already in use by service 'web' (k2j3) as an ingress port":
      'guide/common-errors/#port-in-use',
    '"no suitable node (host-mode port already in use on 3 nodes)"': 'ingress/#host-mode',
    "Error response from daemon: This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state.":
      'guide/common-errors/#not-a-manager',
    '"No such image: ngnix:latest"': 'guide/common-errors/#no-such-image',
    'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?':
      'node-failure/#stop-engine',
    'The swarm does not have a leader': 'guide/common-errors/#no-leader',
    'update out of sequence': 'guide/common-errors/#out-of-sequence',
    'client version 1.24 is too old': 'engine-29/',
    kubernetes: 'swarm-vs-kubernetes/',
    playground: 'lab/',
    sandbox: 'lab/',
    lab: 'lab/',
    'copy of my swarm': 'lab/',
    'dry run': 'rehearse/',
    rehearse: 'rehearse/',
    '.env': 'compose-to-stack/',
    '--publish': 'ingress/#publish',
    '--update-order': 'rolling-updates/#no-gap',
    '--constraint': 'placement/#role',
    'docker service scale': 'service-modes/#scale-up',
    'docker stack deploy': 'stacks/#deploy',
    'docker node update --availability drain': 'nodes/#drain',
    'zero downtime': 'rolling-updates/#no-gap',
    'scale a service': 'service-modes/#scale-up',
    'delete service': 'services-and-tasks/#remove',
    'load balancing': 'ingress/#any-door',
    'persist data': 'volumes/#mount',
    'restart policy': 'self-healing/#crash-loop',
    'dokcer swarm inti': 'first-swarm/#init',
  },
};

const amongThree: Record<string, Record<string, string>> = {
  ko: {
    로그: 'operations/#logs',
    '로그 보기': 'watching/#full',
    'port already in use': 'ingress/#busy-port',
    쿼럼: 'quorum/#no-quorum',
    재시작: 'self-healing/#crash-loop',
    환경변수: 'rolling-updates/#what-replaces',
    토큰: 'nodes/#leave',
    쿠버네티스: 'first-swarm/#init',
    '토큰 재발급': 'nodes/#leave',
  },
  en: {
    'port already in use': 'ingress/#busy-port',
    'This node is not a swarm manager': 'first-swarm/#join-two',
    'No such image': 'services-and-tasks/#bad-image',
    'The swarm does not have a leader': 'quorum/#no-quorum',
    'task: non-zero exit (137)': 'self-healing/#kill-one',
    '--replicas': 'first-swarm/#first-service',
    'environment variables': 'secrets/#use',
    'sevice discovry': 'service-discovery/#by-name',
  },
};

for (const language of ['ko', 'en'])
  test(`what learners type leads to the step that teaches it: ${language}`, () => {
    const find = createSearch(JSON.parse(readFileSync(`dist/search/${language}.json`, 'utf8')) as SearchEntry[]);
    const urls = (query: string, count: number): string[] =>
      find(query)
        .slice(0, count)
        .map(({ entry }) => entry.url);
    for (const [query, step] of Object.entries(first[language]!))
      expect.soft(urls(query, 1), query).toEqual([`${language}/${step}`]);
    for (const [query, step] of Object.entries(amongThree[language]!))
      expect.soft(urls(query, 3), query).toContain(`${language}/${step}`);
    for (const query of ['앤서블', 'terraform', '?', '']) expect.soft(urls(query, 1), query).toEqual([]);
  });
