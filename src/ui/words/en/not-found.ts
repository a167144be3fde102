/** The page for addresses that do not exist. */
export const notFound = {
  title: 'Page not found',
  cause: 'The address may have changed or been mistyped.',
  home: 'Go to the home page',
};
