/**
 * Copies a text. Returns false where the browser does not allow it. Pages over plain http have no clipboard API, but
 * may copy the selection of a field.
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyFromField(text);
  }
}

function copyFromField(text: string): boolean {
  const focused = document.activeElement;
  const field = document.createElement('textarea');
  field.value = text;
  field.className = 'vh';
  document.body.append(field);
  field.select();
  // Deprecated, and the only way to copy without HTTPS.
  const copied = (document as { execCommand: (command: 'copy') => boolean }).execCommand('copy');
  field.remove();
  if (focused instanceof HTMLElement) focused.focus();
  return copied;
}
