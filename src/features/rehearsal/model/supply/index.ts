export { besideOf, type Beside } from './beside.ts';
export { write } from './files.ts';
export { hostsFor } from './nodes.ts';
export { anyPassword, filledIn, givenBy, isOwn, repositoryOf, variablesOf } from './own.ts';
export { withoutPlugins } from './plugins.ts';
export { folder, supply, supplyNamedFile, type Supplied } from './supply.ts';
