export { convert, isOpen } from './convert.ts';
export { folderOf } from './folder.ts';
export type * from './types.ts';
