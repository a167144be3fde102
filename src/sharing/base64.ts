/* Encodes bytes as letters, digits, `-` and `_`, which a link can contain unescaped: base64url without padding. */

/** Bytes that are converted in one call, well below the most arguments that a call may have. */
const chunk = 8192;

export function toBase64(bytes: Uint8Array): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += chunk)
    binary += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + chunk)) as string;
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** @throws DOMException where the text is no base64url */
export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at);
  return bytes;
}
