import type { JSX } from 'preact';
import { pageAddress, siteRoot } from '../../../../ui/layout/site-root.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { ltiWords } from '../../words/index.ts';

/** Takes a learner out of an LMS's small frame. A window may have other storage, so they sign in there with a ticket. */
export function NewWindow({ locale, token }: { locale: Locale; token: string }): JSX.Element {
  const openWindow = async (): Promise<void> => {
    // Browsers only let the press itself open a window.
    const opened = open();
    const to = location.href.slice(pageAddress('').length).replace(/\?[^#]*/, '');
    // Without a ticket, the new page says to open the activity again.
    const { ticket } = await connectToClass(siteRoot())
      .post<{ ticket: string }>('ticket', { token })
      .catch(() => ({ ticket: '' }));
    opened?.location.replace(pageAddress(`join/#${new URLSearchParams({ ticket, to })}`));
  };
  return (
    <button type="button" class="btn s" onClick={() => void openWindow()}>
      {ltiWords[locale].newWindow}
    </button>
  );
}
