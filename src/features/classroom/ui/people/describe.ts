import type { Identity } from '../../model/protocol.ts';

/** What tells a person from others with the same name. */
export const detailsOf = ({ identity = {} }: { readonly identity?: Identity }): string =>
  [identity.studentId ?? identity.canvasId, identity.email ?? identity.login, identity.section]
    .filter(Boolean)
    .join(' · ');
