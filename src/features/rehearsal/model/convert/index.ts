export { convert } from './convert.ts';
export { folderOf } from './folder.ts';
export type * from './types.ts';
