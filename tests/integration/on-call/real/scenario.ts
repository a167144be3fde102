import type { App } from '../../../../src/features/on-call/model/app.ts';
import type { Cause } from '../../../../src/features/on-call/model/cause.ts';
import { causesOfVersion1 } from '../../../../src/features/on-call/model/causes/index.ts';
import { incidentFrom } from '../../../../src/features/on-call/model/generate.ts';
import type { Incident } from '../../../../src/features/on-call/model/incident.ts';
import { manager, namesOf } from '../../../../src/features/on-call/model/names.ts';
import type { Action, Command } from '../../../../src/lessons/model/schema.ts';
import { starts } from '../../../../src/lessons/model/starts.ts';
import type { Scenario, ScenarioStep } from '../../../conformance/recorder/scenario.ts';
import { appsFor, chosenCase } from '../cases.ts';
import { adaptations } from './adaptations.ts';

/* Turns a cause into a scenario for the recorder: deploy, inject, diagnose and repair, with requests in between. */

/** A cause in the application in which it's recorded. */
export interface Subject {
  readonly cause: Cause;
  readonly app: App;
  readonly incident: Incident;
  readonly url: string;
  readonly evidence: RegExp;
}

export function subjectOf(cause: Cause): Subject {
  const apps = appsFor([cause], causesOfVersion1.includes(cause) ? 1 : 2);
  // The news site needs the least rewriting without the routing mesh.
  const chosen = apps.find(({ name }) => name === (adaptations[cause.id]?.app ?? 'news')) ?? apps[0]!;
  // All recordings share one registry, so each cause's next release gets a tag of its own.
  const { tag, nextTag } = chosen.image;
  const image = { ...chosen.image, tag: chosen.records ? `${tag}-records` : tag, nextTag: `${nextTag}-${cause.id}` };
  const app = { ...chosen, image };
  const { id, plan } = chosenCase([cause], app);
  const incident = incidentFrom(id, plan);
  const evidence = adaptations[cause.id]?.evidence ?? incident.faults[0].evidence;
  return { cause, app, incident, url: namesOf(app, plan.dbHost)['url']!, evidence };
}

/**
 * Rewrites a stack file for a kernel without IPVS: services are found by DNS round robin, and those with a port run on
 * every node and publish it in host mode.
 */
const withoutMesh = String.raw`#!/usr/bin/perl -00p
s/^    deploy:\n/$&      endpoint_mode: dnsrr\n/m or s/^    image:/    deploy:\n      endpoint_mode: dnsrr\n$&/m;
s/- "(\d+):(\d+)"/- { published: $1, target: $2, mode: host }/ and s/replicas: 2/replicas: 3/;
`;

const deployment = /docker stack deploy ((?:-\S+ )*)-c (\S+)/g;

/** Prints a line for each of nine requests, three to each node: `ok`, or how it failed. The last three list any records. */
const requests = ({ url, app }: Subject): string => `#!/bin/bash
for node in 101 102 103 101 102 103 101 102 103; do
  path=; expected='${app.items[0]}'
  ${app.records ? `((++n > 6)) && path=/${app.image.webApp.records} expected=R-` : ''}
  page=$(curl -sfm 5 ${url.replace('.101', '.$node')}$path)
  case $? in
    0) [[ $page == *"$expected"* ]] && echo ok || echo wrong page ;;
    22) echo error ;;
    28) echo timed out ;;
    60) echo certificate ;;
    *) echo refused ;;
  esac
done
`;

export const sendRequests = 'bash /root/requests';
const allSucceed = `[ $(${sendRequests} | grep -cx ok) = 9 ]`;

/** The steps of a scenario that hold its results are marked by a comment at their end. */
export const marks = { before: ' # before', broken: ' # broken', evidence: ' # evidence', repaired: ' # repaired' };

export function scenarioOf(subject: Subject, mesh: boolean): Scenario {
  const { cause, incident } = subject;
  const { rewrite = (line: string) => line, prepare = [] } = adaptations[cause.id] ?? {};
  const adapted = (line: string): string =>
    mesh
      ? rewrite(line)
      : rewrite(line).replace(deployment, 'perl /root/without-mesh $2 > $2.real && docker stack deploy $1-c $2.real');
  const run = ({ host = manager, line }: Command, mark = ''): ScenarioStep => ({
    kind: 'cmd',
    host,
    cmd: adapted(line) + mark,
    tty: false,
    line: 0,
  });
  const write = (path: string, content: string, host = manager): ScenarioStep => ({
    kind: 'file',
    host,
    path,
    content,
    line: 0,
  });
  const perform = (actions: readonly Action[] = []): ScenarioStep[] =>
    actions.flatMap((action): ScenarioStep | [] => {
      if (typeof action === 'string') return run({ line: action });
      // The hosts can't install packages.
      if ('line' in action) return run({ ...action, line: action.line.replace(/^(apt-get [^&]*&& )+/, '') });
      if ('mtu' in action)
        return { kind: 'link', host: manager, action: 'mtu', between: [...action.between], mtu: action.mtu, line: 0 };
      return 'path' in action ? write(action.path, rewrite(action.content), action.host) : [];
    });
  const untilServed: ScenarioStep = { kind: 'until', host: manager, cmd: allSucceed, limit: mesh ? 600 : 180, line: 0 };
  const [{ diagnosis, repairs }] = incident.faults;
  const { hosts } = starts.S3;
  return {
    file: `${cause.id}.scenario`,
    name: cause.id,
    title: incident.faults[0].title.en,
    nodes: hosts.map(({ name, address }) => ({ host: name, addr: address })),
    mesh,
    images: 'real',
    timeout: mesh ? 900 : 300,
    steps: [
      { kind: 'swarm', host: manager, hosts: hosts.map(({ name }) => name), line: 0 },
      write('/root/without-mesh', withoutMesh),
      write('/root/requests', requests(subject)),
      ...prepare.map((command) => run(command)),
      ...perform(incident.lesson.setup?.slice(0, -1)),
      untilServed,
      run({ line: sendRequests }, marks.before),
      ...perform(incident.lesson.steps[0]!.setup),
      // Real tasks take longer to stop and start.
      run({ line: `sleep ${mesh ? 120 : 20}` }),
      run({ line: sendRequests }, marks.broken),
      ...diagnosis.map((command, i) => run(command, i === diagnosis.length - 1 ? marks.evidence : '')),
      ...perform(repairs[0].commands),
      untilServed,
      run({ line: sendRequests }, marks.repaired),
    ],
  };
}
