/** The picture that other sites show beside a link to ours, in the size that Open Graph readers don't crop. */
export const linkPicture = { path: '/link.png', width: 1200, height: 630 };
