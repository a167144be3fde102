import type { LabController } from '../../client/controller.ts';

/** Milliseconds that the browser has to store the lab before the page is loaded again. */
const patience = 2000;

/**
 * Loads the page again after code could not be fetched, because the connection was down or a newer release has replaced
 * the page's files. If the server cannot be reached, the page stays as it is.
 */
export async function reloadPage(lab: LabController): Promise<void> {
  await Promise.race([lab.save(), new Promise((resolve) => setTimeout(resolve, patience))]);
  const answer = await fetch(location.href, { cache: 'no-store' }).catch(() => undefined);
  if (answer?.ok) location.reload();
}
