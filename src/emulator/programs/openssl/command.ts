import { Failure, NotEmulated } from '../shared/options.ts';

/** How a command's words are read, for `readOptions`. */
export const syntaxOf = (name: string, args: readonly string[]) => ({
  args,
  command: `openssl ${name}`,
  singleDash: true,
  // Every digest and cipher is an option too.
  invalid: (option: string): Error =>
    /^-(sha|md\d|blake|ripemd|sm\d|aes|aria|camellia|des|chacha)/.test(option)
      ? new NotEmulated(`option ${option}`)
      : new Failure(`Unknown option or cipher: ${option.slice(1)}`),
});
