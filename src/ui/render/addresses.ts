/** The path of a page in another language: `/en/nodes/` for `/ko/nodes/`. The front page where there is none. */
export const inLanguage = (path: string, from: string, to: string): string =>
  `/${to}/${path.startsWith(`/${from}/`) ? path.slice(from.length + 2) : ''}`;

/** A page's answer to an address that names nothing. */
export const notFound = (): Response => new Response(null, { status: 404 });
