import { copyResponse } from 'workbox-core';
import { isHashed, isPage, type Release } from '../protocol.ts';

/**
 * A request that fails if the server has another version of the file. Pages are left to `checked`, because some hosts
 * and proxies add to the HTML that they deliver.
 *
 * @param fresh whether to bypass the browser's HTTP cache
 */
export function requestFor(root: URL, release: Release, path: string, fresh = false): Request {
  return new Request(new URL(path, root), {
    cache: fresh ? 'reload' : isHashed(path) ? 'default' : 'no-cache',
    ...(isPage(path) ? {} : { integrity: `sha256-${release.files[path] ?? ''}` }),
  });
}

/** The response to `requestFor`. Throws unless it is the file of that release. */
export async function checked(response: Response, release: Release, path: string): Promise<Response> {
  if (!response.ok) throw new Error(`${response.url}: status ${response.status}`);
  if (isPage(path) && !(await response.clone().text()).includes(release.id))
    throw new Error(`${response.url} belongs to another release`);
  // Browsers refuse to navigate to a response that was redirected.
  return response.redirected ? copyResponse(response) : response;
}
