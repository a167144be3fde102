export const containersDiagram = {
  image: 'Image {name}',
  readOnly: 'read-only',
  otherImages: '{n} unused {n|image|images}',
  hostPort: 'Host port {port}',
  leadsNowhere: 'leads to no container',
  ownPort: 'Container port {port}',
  ownFiles: 'Its own {n|file|files}: {names}',
};
