import { isText } from './guards.ts';

/** An image's name, with or without a registry's port and a tag. */
const imageName = /^[a-z\d][\w./-]*(:\d+\/[\w./-]+)?(:\w[\w.-]{0,127})?$/;
export const routePattern = /^(\/|\*$)/;
export const loginPattern = /^[^:]+:./;

export const isImageName = (value: unknown): boolean => isText(value) && imageName.test(value);
