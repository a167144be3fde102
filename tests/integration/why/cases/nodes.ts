import { added, cut, drain, join, power, promote, stop, typed, ufw, web, type Case } from './steps.ts';

export const nodeCases: Readonly<Record<string, Case>> = {
  'an added host': [[added, 20], 'swarm-new', /hasn't created or joined/, ''],
  'a node that is both cut off and stopped': [
    [cut, `worker1# ${stop}`, 20],
    'swarm-worker1',
    /Down\?(?=.*stopped)(?=.*cut)/,
    '0+1',
  ],
  'a node that was drained twice': [[drain, drain], 'swarm-worker1', /Drain\?/, '0+1'],
  'a node that has just gone silent': [[power('worker1'), 2], 'swarm-worker1', /no longer reports/, '0'],
  'a node that came back': [
    [power('worker1'), 20, web('--replicas 4'), power('worker1', true), 40],
    'swarm-worker1',
    /no task on swarm-worker1.*never moves/,
    '0',
  ],
  'a manager that is off, without a quorum': [
    [promote, 5, power('worker1'), power('worker2'), 30],
    'swarm-worker2',
    /responding\? swarm-worker2 was/,
    '3',
  ],
  'a command that was typed ahead': [['sleep 5', typed(drain), typed('ls'), 5], 'swarm-worker1', /drain/, '1'],
  'a Ready node behind a firewall': [[ufw], 'swarm-worker1', /4789.*can't exchange/, '0'],
  'a node whose task moved away': [
    [web('--replicas 2'), 3, power('worker1'), 40, power('worker1', true), 40],
    'swarm-worker1',
    /never moves/,
    '2',
  ],
  "an engine that doesn't start at boot": [
    ['worker1# systemctl disable docker', 'worker1# reboot', 30],
    'swarm-worker1',
    /Down.*not to start at boot/,
    '0 1',
  ],
  'a host that joined twice': [
    ['worker1# docker swarm leave', join.replace('new#', 'worker1#'), 30],
    'swarm-worker1',
    /listed 2 times.*left the swarm.*new node/,
    '0 1',
  ],
  'an idle node': [[web(), 3], 'swarm-worker2', /Ready\?.*heartbeats/, ''],
  'the only manager is off': [[power('manager'), 30], 'swarm-worker1', /no leader.*powered off.*No manager/, '0'],
  'a new leader': [[promote, 5, power('manager'), 70], 'swarm-manager', /Down\?.*powered off/, '2'],
};
