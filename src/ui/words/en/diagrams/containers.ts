export const containersDiagram = {
  image: 'Image {name}',
  readOnly: 'read-only',
  downloading: 'downloading…',
  pulling: 'Docker is downloading the image {name} to this host.',
  logKept: '{name} has exited, but Docker has kept its log, with the last thing that it said.',
  hostPort: 'Host port {port}',
  leadsNowhere: 'leads to no container',
  ownPort: 'Container port {port}',
  ownFiles: 'Its own {n|file|files}: {names}',
};
