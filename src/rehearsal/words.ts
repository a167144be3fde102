import { say, type Text } from '../lessons/text.ts';
import type { StackNode } from './losses.ts';
import type { Scene } from './scene.ts';
import type { ServiceContent, StackContent } from './stack-content.ts';
import { repositoryOf, type Supplied } from './supply/index.ts';
import type { Facts } from './types.ts';
import type { TwinLab } from '../twin/index.ts';

/* What a rehearsal takes for granted, and what it does not try. */

const things: Readonly<Record<Exclude<Supplied['kind'], 'image'>, Text>> = {
  network: { ko: '{name} 네트워크가 스웜에 있어요.', en: 'The swarm has the network {name}.' },
  secret: { ko: '{name} 시크릿이 스웜에 있어요.', en: 'The swarm has the secret {name}.' },
  config: { ko: '{name} 컨피그가 스웜에 있어요.', en: 'The swarm has the config {name}.' },
  label: { ko: '{node} 노드에 {name} 라벨이 있어요.', en: 'The node {node} has the label {name}.' },
  file: { ko: '{name} 파일이나 폴더가 있어요.', en: 'There is a file or folder {name}.' },
  plugin: { ko: '모든 노드에서 {name|을/를} 쓸 수 있어요.', en: 'All nodes can use the {name}.' },
};

/** How a copy of a swarm may differ from the original. */
function copied({ plugins, skipped }: TwinLab): Text[] {
  const found: Text[] = [
    {
      ko: '스웜은 여러분 스웜의 복사본이에요. 시크릿의 내용은 그대로이고, 이미지 태그는 지금 실행 중인 버전을 가리킨다고 가정했어요.',
      en: 'The swarm is a copy of yours. The contents of its secrets have not changed, and tags still mean the versions that run.',
    },
  ];
  if (plugins.length > 0)
    found.push(
      say(
        {
          ko: '플러그인 대신 Docker의 기본 드라이버를 썼어요: {names}',
          en: "Docker's own drivers replace those of plugins: {names}",
        },
        { names: plugins.join(', ') },
      ),
    );
  if (skipped.length > 0)
    found.push(
      say(
        {
          ko: '같은 이름으로 다시 참가한 노드의 옛 항목은 뺐어요: {names}',
          en: 'Old entries of nodes that joined again were left out: {names}',
        },
        { names: skipped.join(', ') },
      ),
    );
  return found;
}

export function assumptionsOf(scene: Scene, { changes }: Facts, supplied: readonly Supplied[]): Text[] {
  const { cpus, memory, startsIn } = scene.assumptions;
  const { hosts, managers } = scene.size;
  const found: Text[] = [];
  if (scene.isInvented)
    found.push(
      say(
        {
          ko: '스웜은 호스트 {hosts}대(매니저 {managers}대)이고, 호스트마다 CPU {cpus}개와 메모리 {memory}GB가 있어요.',
          en: 'The swarm has {hosts} hosts, {managers} of them managers, each with {cpus} CPUs and {memory} GB of memory.',
        },
        { hosts, managers, cpus, memory },
      ),
    );
  if (scene.beforeRefusal !== undefined)
    found.push(
      say(
        {
          ko: '이전 파일은 끝까지 배포되지 않았어요: {why}',
          en: 'The earlier files were not deployed to the end: {why}',
        },
        { why: scene.beforeRefusal },
      ),
    );
  // The client goes through a map of Go, whose order differs each time.
  if (changes.length > 1 && changes.some(({ change }) => change === 'refused'))
    found.push({
      ko: '여기서는 파일에 적힌 순서대로 서비스를 배포했어요. 실제 Docker는 순서가 매번 달라서, 중단되기 전에 배포되는 서비스도 달라질 수 있어요.',
      en: 'Services are sent in the order of the file. Docker sends them in no fixed order, so it may reach others before it stops.',
    });
  if (scene.twin) found.push(...copied(scene.twin));
  if (scene.ownImages.length > 0)
    found.push(
      say(
        {
          ko: '직접 만든 이미지는 시작한 지 {startsIn}초 뒤에 응답해요: {names}',
          en: 'Your own images answer {startsIn} s after their start: {names}',
        },
        { startsIn, names: scene.ownImages.join(', ') },
      ),
    );
  for (const { kind, name, node = '' } of supplied)
    if (kind !== 'image') found.push(say(things[kind], { name: name.replace(/^\/root\/stack\//, './'), node }));
  for (const { name, value, isGuessed } of scene.assumedVariables)
    found.push(
      say(
        isGuessed || scene.showValues
          ? {
              ko: '변수 {name}의 값이 없어서 {value|으로/로} 가정했어요. docker stack deploy는 .env 파일을 읽지 않아요.',
              en: 'The variable {name} has no value here and is taken as {value}. docker stack deploy does not read .env.',
            }
          : {
              ko: '변수 {name|이/가} 설정돼 있지 않아서 .env 파일이나 예시에 적힌 값을 썼어요. docker stack deploy는 .env 파일을 읽지 않아요.',
              en: 'The variable {name} is not set, so its value was taken from .env or an example. docker stack deploy does not read .env.',
            },
        { name, value: JSON.stringify(value) },
      ),
    );
  return found.filter(({ en }, i) => found.findIndex((other) => other.en === en) === i);
}

export function untriedOf(
  scene: Scene,
  { release, losses, unchecked = [] }: Facts,
  { services = {} }: StackContent,
  nodes: readonly StackNode[],
  most: number,
): Text[] {
  const found: Text[] = unchecked.map(({ service, why }) =>
    say(
      {
        ko: '{service} 서비스는 확인하지 못했어요. Swarmbox가 에뮬레이션하지 않는 기능이나 여기서는 알 수 없는 변수 값이 있어야 실행되거든요. 실제 스웜에서는 정상일 수 있어요: {why}',
        en: '{service} could not be checked, because it needs something that Swarmbox does not emulate, or the real value of a variable. It may well run on a real swarm: {why}',
      },
      { service, why: scene.quote(why) },
    ),
  );
  if (scene.ownImages.length > 0)
    found.push({
      ko: '직접 만든 이미지의 프로그램은 실행하지 않았어요. 실제 시작 시간과 메모리 사용량은 다를 수 있어요.',
      en: 'The programs in your own images did not run. Their real start and use of memory may differ.',
    });
  const isPublic = ({ image = '' }: ServiceContent): boolean => !scene.ownImages.includes(repositoryOf(image));
  if (release && Object.values(services).some(isPublic))
    found.push({
      ko: '공개 이미지의 프로그램은 흉내만 냈어요. 실제 프로그램은 시작이 더 오래 걸리거나 포트에서 HTTP로 응답하지 않을 수 있어요.',
      en: 'The programs in public images are only imitated. Real ones may take longer to start, or speak no HTTP on a port.',
    });
  if (release?.isNext)
    found.push({
      ko: '다음 배포는 같은 이미지에 --force를 써서 해 봤어요. 실제로 새 이미지를 쓰면 내려받는 시간만큼 더 오래 멈출 수 있어요.',
      en: 'The next release was tried with --force and the same images. The download of a new one can make each pause longer.',
    });
  if (losses.length > 0)
    found.push({
      ko: '각 상황은 한 번씩만 해 봤어요. 태스크가 어느 노드로 가는지, 고장 난 업데이트가 어디까지 진행되는지는 할 때마다 다를 수 있어서 숫자도 달라질 수 있어요.',
      en: 'Each trial ran once. Which node gets a task, and how far a broken update gets, is partly chance: numbers may differ.',
    });
  const udp = Object.entries(services).flatMap(([name, { ports = [] }]) =>
    ports.filter(({ protocol }) => protocol === 'udp').map(({ published }) => `${name} ${published ?? ''}/udp`),
  );
  if (udp.length > 0)
    found.push(
      say(
        { ko: 'UDP 포트에는 요청하지 않았어요: {udp}', en: 'UDP ports were not visited: {udp}' },
        { udp: udp.join(', ') },
      ),
    );
  if (nodes.length > most)
    found.push(
      say(
        {
          ko: '이 스택의 태스크가 가장 많은 노드 {most}대만 꺼 봤어요. 나머지 노드: {names}',
          en: 'Only the {most} nodes with the most tasks of this stack were lost in turn, not {names}.',
        },
        {
          most,
          names: nodes
            .slice(most)
            .map(({ name }) => name)
            .join(', '),
        },
      ),
    );
  return found;
}
