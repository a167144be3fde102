import type { TaskView } from '../../lab/index.ts';

/** An image with a digest is in its registry. A private registry (`host:port/`) hides its images without a login. */
const mayNeedLogin = /^No such image: ([^@]+(?=@sha256:)|[\w.-]+:\d+\/[^@\s]+)/;

/** The image of a task that its node could not pull, if the likely cause is a missing login rather than a wrong name. */
export const unpulledImage = ({ state, error }: TaskView): string | undefined =>
  state === 'rejected' ? mayNeedLogin.exec(error)?.[1] : undefined;
