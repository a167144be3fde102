import type { HostConfig } from '../../api/index.ts';
import type { ImageUse, Space, TreeSource } from '../../host/index.ts';
import { sha256 } from '../../sim/digest.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import type { Daemon } from '../daemon.ts';
import type { Image } from '../images/store.ts';
import type { Endpoint } from '../networks/network.ts';
import type { Container } from './container.ts';
import { linkHosts } from './links.ts';
import { diskDevice } from './mounts.ts';

/** The files that Docker mounts into every container. */
export const etcFiles: readonly string[] = ['/etc/hostname', '/etc/hosts', '/etc/resolv.conf'];

/**
 * The files of a new container: the image's, with empty files for those of Docker's three that the image lacks.
 *
 * @param added files that replace or add to the image's
 */
export function filesOfImage(image: Image, use: ImageUse, added?: TreeSource): TreeSource {
  return { ...Object.fromEntries(etcFiles.map((path) => [path, ''])), ...image.remote.definition.files(use), ...added };
}

const hostsHead =
  '127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::\tip6-localnet\nff00::\tip6-mcastprefix\nff02::1\tip6-allnodes\nff02::2\tip6-allrouters\n';

/** The contents of the three files, by path. */
function etcFilesOf(daemon: Daemon, container: Container): Record<string, string> {
  const hostNetwork = container.endpoints.has('host');
  const extra = (container.hostConfig.ExtraHosts ?? [])
    .map((entry) => entry.replace(/^([^:]+):(.*)$/, '$2\t$1\n'))
    .map((line) => line.replace(/^host-gateway\t/, `${daemon.networks.named('bridge')?.gateway ?? ''}\t`))
    .join('');
  const own = [...container.endpoints.values()].map((endpoint) => hostLine(container, endpoint)).join('');
  return {
    '/etc/resolv.conf': hostNetwork
      ? hostFile(daemon, '/etc/resolv.conf')
      : resolversOf(daemon, container, [...container.endpoints.values()]),
    '/etc/hostname': `${container.config.Hostname}\n`,
    // On the host's network, the container has the host's /etc/hosts, unless names were added for the container.
    '/etc/hosts':
      hostNetwork && extra === ''
        ? hostFile(daemon, '/etc/hosts')
        : hostsHead + extra + linkHosts(daemon, container) + own,
  };
}

/**
 * Mounts /etc/hostname, /etc/hosts and /etc/resolv.conf from the container's folder on the host over the image's own files.
 *
 * @param owner the container whose network this one uses, and whose files it then shares
 */
export function mountEtcFiles(daemon: Daemon, container: Container, space: Space, owner?: Space): void {
  if (owner) {
    for (const target of etcFiles)
      space.files.mount({ target, ...diskDevice, readOnly: false, tree: owner.files.subtree(target) });
    return;
  }
  const { files } = daemon.host.root;
  const contents = etcFilesOf(daemon, container);
  for (const [target, content] of Object.entries(contents)) {
    const source = target.replace('/etc', container.folder);
    files.writeFile(source, content, { parents: true });
    space.files.mount({ target, ...diskDevice, readOnly: false, tree: files.subtree(source) });
  }
  const hash = (): string => `sha256:${sha256(encodeUtf8(contents['/etc/resolv.conf'] ?? ''))}`;
  files.writeGenerated(`${container.folder}/resolv.conf.hash`, hash, 0o644, { size: () => hash().length });
}

/**
 * Updates the files of a running container that has joined one more network: adds its name there, and the resolver of
 * user-defined networks unless the file was edited. The line in /etc/hosts stays when the container leaves the network
 * (models libnetwork Endpoint.sbJoin).
 */
export function extendEtcFiles(daemon: Daemon, container: Container, space: Space, endpoint: Endpoint): void {
  const { files } = space;
  const now = [...container.endpoints.values()];
  const before = now.filter((other) => other !== endpoint);
  files.writeFile('/etc/hosts', files.readFile('/etc/hosts') + hostLine(container, endpoint));
  if (files.readFile('/etc/resolv.conf') === resolversOf(daemon, container, before))
    files.writeFile('/etc/resolv.conf', resolversOf(daemon, container, now));
}

/**
 * The container's line in /etc/hosts for a network, which all but ingress have: the full name, then the name without
 * its domain (models moby libnetwork makeHostsRecs).
 */
function hostLine({ config: { Hostname, Domainname } }: Container, { network, address }: Endpoint): string {
  if (address === '' || network === 'ingress') return '';
  const whole = Domainname ? `${Hostname}.${Domainname}` : Hostname;
  return `${address}\t${whole}${whole.includes('.') ? ` ${whole.replace(/\..*/, '')}` : ''}\n`;
}

function resolversOf(daemon: Daemon, { hostConfig }: Container, endpoints: readonly Endpoint[]): string {
  const embedded = endpoints.some(({ network }) => !['bridge', 'host', 'none'].includes(network));
  return resolvConf(hostFile(daemon, '/etc/resolv.conf'), hostConfig, embedded);
}

function hostFile(daemon: Daemon, path: string): string {
  const { files } = daemon.host.root;
  return files.exists(path) ? files.readFile(path) : '';
}

const head =
  '# Generated by Docker Engine.\n# This file can be edited; Docker Engine will not make further changes once it\n# has been modified.\n\n';

/**
 * A container's /etc/resolv.conf (models libnetwork/internal/resolvconf). `hostFile` is the host's own. `embedded` says
 * whether the container is on a network with Docker's name server: then the file names 127.0.0.11, which forwards
 * queries to the other name servers.
 */
function resolvConf(hostFile: string, config: Partial<HostConfig>, embedded: boolean): string {
  const host = (key: string): string[] =>
    [...hostFile.matchAll(new RegExp(`^${key} +(.*)$`, 'gm'))].flatMap(([, rest = '']) => rest.trim().split(/ +/));
  const chosen = (own: readonly string[] | null | undefined, key: string): string[] =>
    own?.length ? [...own] : host(key);
  const servers = chosen(config.Dns, 'nameserver');
  const search = chosen(config.DnsSearch, 'search');
  const options = chosen(config.DnsOptions, 'options');
  const ndots = options.some((option) => option.startsWith('ndots:'));
  if (embedded && !ndots) options.push('ndots:0');
  const overrides = [
    ...(config.Dns?.length ? ['nameservers'] : []),
    ...(config.DnsSearch?.length ? ['search'] : []),
    ...(config.DnsOptions?.length ? ['options'] : []),
  ];
  const external = servers.map((server) => (config.Dns?.length ? server : `host(${server})`));
  const lines = [
    ...(embedded ? ['127.0.0.11'] : servers).map((server) => `nameserver ${server}`),
    ...(search.length > 0 ? [`search ${search.join(' ')}`] : []),
    ...(options.length > 0 ? [`options ${options.join(' ')}`] : []),
    '',
    `# Based on host file: '/etc/resolv.conf' (${embedded ? 'internal resolver' : 'legacy'})`,
    ...(embedded ? [`# ExtServers: [${external.join(' ')}]`] : []),
    `# Overrides: [${overrides.join(' ')}]`,
    ...(embedded
      ? [`# Option ndots from: ${!ndots ? 'internal' : config.DnsOptions?.length ? 'override' : 'host'}`]
      : []),
  ];
  return `${head}${lines.join('\n')}\n`;
}
