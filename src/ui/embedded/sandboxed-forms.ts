/**
 * Fires `submit` in a sandboxed document, where the browser doesn't without `allow-forms`. It uses nothing outside itself,
 * because the browser pane runs its source in another frame.
 */
export function submitInSandbox(page: Document): void {
  const submit = (event: Event, form: HTMLFormElement | null | undefined, submitter: HTMLElement | null): void => {
    if (!form || event.defaultPrevented) return;
    event.preventDefault();
    const submitted = new SubmitEvent('submit', { submitter, bubbles: true, cancelable: true });
    if (form.reportValidity() && form.dispatchEvent(submitted) && form.method === 'dialog')
      form.closest('dialog')?.close();
  };
  page.addEventListener('click', (event) => {
    const button = (event.target as Element).closest<HTMLButtonElement>('button, input');
    if (button?.type === 'submit') submit(event, button.form, button);
  });
  page.addEventListener('keypress', (event) => {
    const { form } = (event.target as Element).closest('input') ?? {};
    // In a form with a button, Enter presses that.
    if (event.key === 'Enter' && !form?.querySelector('[type=submit], button:not([type])')) submit(event, form, null);
  });
}
