export { besideIn, besideOf, labText, type Beside } from './beside.ts';
export { clientFilesOf, writeClientFiles, type ClientFile } from './client-files.ts';
export { folder, write } from './files.ts';
export { hostsFor, nodesToSpread } from './nodes.ts';
export { anyPassword, givenBy, isOwn, variablesOf } from './own.ts';
export { withoutPlugins } from './plugins.ts';
export { supply, supplyMount, type Supplied } from './supply.ts';
