/**
 * The picture that other sites show beside a link, in the size that Open Graph readers don't crop. Other authors' courses
 * get the one at `plainPath`, which doesn't have our name on it.
 */
export const linkPicture = { path: '/link.png', plainPath: '/link-plain.png', width: 1200, height: 630 };
