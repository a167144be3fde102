import type { Settings } from './settings.ts';

/** Settings that would change what one sees, if they were emulated, with their defaults. */
const unemulated: Readonly<Record<string, unknown>> = {
  'authorization-plugins': [],
  'allow-direct-routing': false,
  'cgroup-parent': '',
  'data-root': '/var/lib/docker',
  'default-address-pools': [],
  'default-gateway': '',
  'default-network-opts': {},
  'default-runtime': 'runc',
  'exec-opts': ['native.cgroupdriver=systemd'],
  'fixed-cidr': '',
  'host-gateway-ip': '',
  'http-proxy': '',
  'https-proxy': '',
  'ip-forward': true,
  'ip-masq': true,
  'no-new-privileges': false,
  'node-generic-resources': [],
  'seccomp-profile': 'builtin',
  'shutdown-timeout': 15,
  'storage-driver': 'overlay2',
  'storage-opts': [],
  'swarm-default-advertise-addr': '',
  'userland-proxy': true,
  'userns-remap': '',
  bip: '',
  bridge: 'docker0',
  dns: [],
  'dns-opts': [],
  'dns-search': [],
  icc: true,
  init: false,
  ip: '0.0.0.0',
  ipv6: false,
  mtu: 1500,
  runtimes: {},
};

/** The names of the settings that have no effect in a lab, although they would have one on a real host. */
export const unemulatedSettings = (settings: Settings): string[] =>
  Object.keys(settings).filter(
    (name) => Object.hasOwn(unemulated, name) && JSON.stringify(settings[name]) !== JSON.stringify(unemulated[name]),
  );
