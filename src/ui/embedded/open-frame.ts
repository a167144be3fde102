import { framePageId } from './frame-page.ts';

/** Milliseconds to wait for the first message of a frame that has loaded. */
const greeting = 2_000;

/**
 * Opens one of our pages in a frame. It asks for the folder first, because some servers redirect index.html and drop
 * the query. Others have no folder indexes, and neither has a file system.
 *
 * @param hasGreeted whether the page has sent its first message
 * @param fail is told the address if neither form of it answers
 */
export function openFrame(
  frame: HTMLIFrameElement,
  folder: URL,
  query: string,
  hasGreeted: () => boolean,
  fail: (address: string) => void,
): void {
  const file = `${folder.href}index.html`;
  let address = folder.protocol === 'file:' ? file : folder.href;
  frame.src = `${address}?${query}`;
  frame.onload = () => {
    // A page of the same origin can be inspected at once.
    const isAnotherPage = frame.contentDocument?.getElementById(framePageId) === null;
    const check = (): void => {
      if (hasGreeted() || !frame.isConnected) return;
      if (address === file) fail(file);
      // Setting `src` again would add a step to the page's history.
      else frame.contentWindow!.location.replace(`${(address = file)}?${query}`);
    };
    setTimeout(check, isAnotherPage ? 0 : greeting);
  };
}
