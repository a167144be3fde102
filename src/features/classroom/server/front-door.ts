import type { IncomingMessage, ServerResponse } from 'node:http';

/* What a class server adds to the site's own pages. */

/** @param behindProxy whether a proxy in front passes on the callers' addresses */
export function callerAddress({ headers, socket }: IncomingMessage, behindProxy: boolean): string {
  const forwarded = behindProxy ? String(headers['x-forwarded-for'] ?? '') : '';
  return forwarded.split(',').at(-1)!.trim() || (socket.remoteAddress ?? '');
}

/** The site's language for a locale or an `Accept-Language` header. Undefined if it lacks the preferred one. */
export function languageFor(wanted: string | undefined, languages: readonly string[]): string | undefined {
  const [code] = /^[a-z]*/.exec(wanted?.toLowerCase() ?? '')!;
  return languages.find((each) => each.split('-')[0] === code);
}

const isOwnMachine = (address: string): boolean => /^(::ffff:)?127\.|^::1$|^$/.test(address);

/** Returns true if it has answered the request. */
export function leadToClass(
  request: IncomingMessage,
  response: ServerResponse,
  { languages, behindProxy }: { languages: readonly string[]; behindProxy: boolean },
): boolean {
  const [path = ''] = (request.url ?? '').split('?');
  // The server's address alone leads other devices to the page for joining, in their language. On the server's own
  // machine, the teacher finds the course there.
  if (path === '/join' || (path === '/' && !isOwnMachine(callerAddress(request, behindProxy)))) {
    const language = languageFor(request.headers['accept-language'], languages) ?? languages[0];
    response.writeHead(302, { location: `${language}/join/` }).end();
    return true;
  }
  // Tells the home page to offer joining a class, and a shift to ask about exams. Elsewhere, asking would fail.
  if (languages.some((language) => [`/${language}/`, `/${language}/on-call/`].includes(path)))
    response.setHeader('set-cookie', 'swarmbox-class-server=1; Max-Age=604800; SameSite=Lax');
  return false;
}
