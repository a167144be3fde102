export const containersDiagram = {
  image: 'Image {name}',
  readOnly: 'read-only',
  downloading: 'downloading…',
  pulling: 'Docker is downloading the image {name} to this host.',
  hostPort: 'Host port {port}',
  leadsNowhere: 'leads to no container',
  ownPort: 'Container port {port}',
  ownFiles: 'Its own {n|file|files}: {names}',
};
