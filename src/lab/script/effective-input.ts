import type { Input } from '../port.ts';

/** Whether an input can change what a probe finds. Keys can, once they end a line or are a shortcut such as an editor's ^O. */
export function mayChangeResults(input: Input): boolean {
  if (input.type === 'terminal.input') return /[\x00-\x07\n-\x1a]/.test(input.data);
  return input.type === 'request' ? !input.preview : !/^(terminal\.|mark$)/.test(input.type);
}
