/** The lists of networks and published ports above the map. */
export const mapLayers = {
  networks: 'Networks',
  networksHelp: 'Services on the same network can reach each other by name. Select a network to highlight its tasks.',
  noServices: 'no services',
  routingMesh: 'carries connections to published ports',
  ports: 'Published ports',
  portsHelp:
    'An ingress port is open on every host, because the routing mesh forwards connections to a running task. A host port is open only where a task is running.',
  noPorts: 'No service publishes a port.',
  everyHost: 'every host',
  hosts: '{n} hosts',
  anyPort: 'a port that the host picks',
  unserved: 'no task is running, so nothing responds',
};
