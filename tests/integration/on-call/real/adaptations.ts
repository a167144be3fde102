import type { Command } from '../../../../src/lessons/model/schema.ts';

/** How a cause's recording differs from the incident, because the recorder's hosts aren't ordinary servers. */
interface Adaptation {
  /** The application, if the news site doesn't show the cause well. */
  readonly app?: string;
  /** Whether the symptom needs virtual IPs or the routing mesh. */
  readonly mesh?: true;
  /** Commands that run first. */
  readonly prepare?: readonly Command[];
  /** Changes each command and file. */
  readonly rewrite?: (text: string) => string;
  /** The evidence, where a rewritten diagnosis prints it in other words. */
  readonly evidence?: RegExp;
}

export const adaptations: Readonly<Record<string, Adaptation>> = {
  // The hosts share the machine's disk, so this one gets a small file system for Docker.
  'disk-full-of-logs': {
    app: 'tickets',
    prepare: [
      {
        host: 'swarm-worker1',
        line: 'systemctl stop docker docker.socket && mv /var/lib/docker /var/lib/docker.old && mkdir /var/lib/docker && mount -t tmpfs -o size=260m disk /var/lib/docker && cp -a /var/lib/docker.old/. /var/lib/docker && systemctl start docker',
      },
      { line: 'sleep 20' },
    ],
    rewrite: (text) =>
      text
        .replace('df -h /;', 'df -h /var/lib/docker;')
        .replace(
          '-e LOG_LEVEL=debug search/indexer:1.4',
          `alpine sh -c 'while :; do yes $(printf %010000d 0) | head -n 2000; sleep 1; done'`,
        ),
  },
  // The only registry is the stand-in for Docker Hub.
  'missing-registry-login': {
    rewrite: (text) => text.replaceAll('registry.corp.internal/', 'private/').replaceAll(' registry.corp.internal', ''),
    evidence: /pull access denied/,
  },
  // The hosts have no ufw, so they get the rules that it would write.
  'blocked-manager-port': {
    rewrite: (text) =>
      text
        .replace(
          /^for port in 22.*/,
          'iptables -A INPUT -i lo -j ACCEPT && iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT && for port in tcp:22 tcp:80 tcp:7946 udp:7946 udp:4789; do iptables -A INPUT -p ${port%:*} --dport ${port#*:} -j ACCEPT; done && iptables -P INPUT DROP',
        )
        .replace('ufw status', 'iptables -S INPUT')
        .replace(
          /ufw allow from (\S+) to any port 2377 proto tcp/,
          'iptables -A INPUT -s $1 -p tcp --dport 2377 -j ACCEPT',
        ),
    evidence: /-P INPUT DROP/,
  },
  // Without the routing mesh, the stack's two services don't take virtual IPs from the subnet.
  'exhausted-subnet': { rewrite: (text) => text.replace('--replicas 20', '--replicas 22') },
  // Rebuilding the list of authorities would drop that of the stand-in for Docker Hub.
  'expired-certificate': {
    rewrite: (text) =>
      text.replace(
        'update-ca-certificates',
        'cat /usr/local/share/ca-certificates/*.crt >> /etc/ssl/certs/ca-certificates.crt',
      ),
  },
  // Each host reports all of the machine's memory.
  'oversized-reservation': { rewrite: (text) => text.replace('memory: 8G', 'memory: 8000G') },
  // The stand-in for Docker Hub has no tags of minor releases.
  'missing-image-tag': { rewrite: (text) => text.replace('postgres:16.4-', 'postgres:16-') },
  // Debian's Redis refuses other hosts by default, unlike the official image.
  'mistyped-command': { rewrite: (text) => text.replace('--maxmemory', '--protected-mode no --maxmemory') },
  // Debian's nginx keeps its temporary files in another folder.
  'read-only-root': { rewrite: (text) => text.replace('/var/cache/nginx', '/var/lib/nginx') },
  // The fault itself needs no routing mesh, so it gets a repair that needs none either.
  'host-mode-without-task': {
    rewrite: (text) => text.replace('s/mode: host/mode: ingress/', 's/replicas: 2/replicas: 3/'),
  },
  // Without IPVS, nothing answers at a virtual IP.
  'forgotten-canary': { rewrite: (text) => text.replace('--name checkout-trial', '$& --endpoint-mode dnsrr') },
  'port-taken-by-another-stack': { mesh: true },
};

/** The causes that have no recording, with the reason. */
export const unrecorded: Readonly<Record<string, string>> = {
  'checksum-offload': "It needs VMware's network card, and follows moby/moby#41775.",
  'idle-connections': 'It needs IPVS and a quarter of an hour of silence, and follows moby/moby#31208.',
  'expired-node-certificate': "It needs a day to pass, and the hosts share the machine's clock.",
  'port-taken-by-another-stack':
    'It needs the routing mesh. In User-mode Linux, every request got the wrong page as described, but the machine was so slow that some also failed before the fault and after the repair.',
};
