import { managerAddresses } from '../../blocks/addresses.ts';
import { clusterOf } from '../../blocks/cluster.ts';
import { commandsOf, createsSwarm, isList, needsManager, type Page } from '../../blocks/commands.ts';
import { managersOn, mentionedHosts } from '../../blocks/host-names.ts';
import type { Topology } from '../../lab/index.ts';
import { hostNames } from '../../lessons/model/course-lab.ts';
import { starts } from '../../lessons/model/starts.ts';
import { readTopology } from '../../lessons/notation/hosts.ts';
import type { ClusterEntry } from '../lab/schemas.ts';
import type { YamlFile } from '../files/yaml-file.ts';

/** Whether a page creates the swarm itself. A list may come before that, to show that there is none yet. */
function formsSwarm(page: Page): boolean {
  const first = commandsOf(page).find(({ text }) => createsSwarm(text) || (needsManager(text) && !isList(text)));
  return first !== undefined && createsSwarm(first.text);
}

/**
 * The cluster of a lesson in plain Markdown. Where neither its `lab.yaml` nor the course names hosts, it has those that
 * the page mentions. It has no swarm if the page creates one, unless `lab.yaml` says otherwise.
 */
export function topologyFor(
  page: Page,
  { text, isLab }: { text: string; isLab: boolean },
  yaml: YamlFile,
  entry: ClusterEntry,
  course: Topology = starts.S3,
): Topology {
  // A lab's author who names one of the usual hosts counts on the others too.
  const isUsual = (name: string): boolean => isLab && hostNames(starts.S3).includes(name);
  const isFromPage =
    !entry.hosts &&
    course.hosts === starts.S3.hosts &&
    (mentionedHosts(page, text).some((name) => name && !isUsual(name)) || managerAddresses(page).length > 0);
  const mentioned = isFromPage && clusterOf({ hosts: '', swarm: 'yes' }, page, text).header.topology;
  const inherited = mentioned ? { ...course, hosts: mentioned.hosts, swarm: hostNames(mentioned) } : course;
  const start = readTopology(yaml, formsSwarm(page) ? { ...entry, swarm: entry.swarm ?? [] } : entry, inherited);
  return mentioned && start.swarm ? { ...start, managers: start.swarm.filter(managersOn(page)) } : start;
}
