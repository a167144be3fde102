import type { TaskView } from '../../lab/index.ts';

/** An image whose name begins with a registry other than Docker Hub. Such a registry may hide it without a login. */
export const imageInRegistry = /(?!docker\.io\/)[\w-]+[.:][\w.:-]+\/[^@\s]+/.source;

/** An image with a digest is in its registry. */
const mayNeedLogin = new RegExp(`^No such image: ([^@]+(?=@sha256:)|${imageInRegistry})`);

/** The image of a task that its node could not pull, if the likely cause is a missing login rather than a wrong name. */
export const unpulledImage = ({ state, error }: TaskView): string | undefined =>
  state === 'rejected' ? mayNeedLogin.exec(error)?.[1] : undefined;
