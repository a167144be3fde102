import { NetError, type Process, type Program } from '../../host/index.ts';
import { oneOf, program, readOptions } from '../../programs/shared/options.ts';
import type { Co, Source } from '../../sim/index.ts';
import { reportsLimit } from '../../text/limits.ts';
import type { Reply } from './values.ts';

/**
 * Sends a command to a redis server and returns the reply. Throws NetError.
 *
 * @param password for a server that requires one
 * @param beats messages to send while waiting for the reply, so that a dead server is noticed
 */
export function* askRedis(
  self: Process,
  host: string,
  port: number,
  command: readonly string[],
  beats?: Source<unknown>,
  password = '',
): Co<Reply> {
  const headers: Record<string, string> = password === '' ? {} : { auth: password };
  const request = { method: 'REDIS', target: '/', headers, body: command, ...(beats && { input: beats }) };
  return (yield* self.request(`tcp://${host}:${port}`, request, true)).body as Reply;
}

/** A reply as redis-cli prints it: with types on a terminal, plain elsewhere. */
function shown(reply: Reply, human: boolean, indent = ''): string {
  if (reply === null) return human ? '(nil)' : '';
  if (typeof reply === 'number') return human ? `(integer) ${reply}` : String(reply);
  if (typeof reply === 'string') return human ? JSON.stringify(reply) : reply;
  if ('ok' in reply) return reply.ok;
  if ('error' in reply) return human ? `(error) ${reply.error}` : `${reply.error}\n`;
  if (reply.length === 0) return human ? '(empty array)' : '';
  return reply
    .map((item, i) => `${human ? `${i === 0 ? '' : indent}${i + 1}) ` : ''}${shown(item, human, `${indent}   `)}`)
    .join('\n');
}

const wordsOf = (line: string): string[] =>
  [...line.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, double, single, bare]) => double ?? single ?? bare ?? '');

/** `redis-cli`: runs one command, or reads commands from a prompt. */
export const client: Program = program(function* (self) {
  const options = yield* readOptions(self, 'h= p= a|pass= u= n= user= raw no-raw e no-auth-warning v|version', {
    // There are no clusters to be redirected in.
    inert: 'c',
    stop: true,
  });
  const words = options.operands;
  oneOf(options.value('n') ?? '0', ['0'], 'database ');
  oneOf(options.value('user') ?? 'default', ['default'], 'the user ');
  if (options.has('v')) {
    yield* self.print(`redis-cli ${self.env.get('REDIS_VERSION') ?? ''}`.trim() + '\n');
    return 0;
  }
  const [, secret, name, number] =
    /^rediss?:\/\/(?:[^:@]*:([^@]*)@)?([^:/]+)(?::(\d+))?/.exec(options.value('u') ?? '') ?? [];
  const [host, port] = [name ?? options.value('h') ?? '127.0.0.1', Number(number ?? options.value('p') ?? 6379)];
  let password = secret ?? options.value('a') ?? self.env.get('REDISCLI_AUTH') ?? '';
  if (options.has('a') && !options.has('no-auth-warning'))
    yield* self.printError(
      "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
    );
  if (password !== '')
    try {
      const reply = yield* askRedis(self, host, port, ['AUTH', password]);
      if (typeof reply === 'object' && reply && 'error' in reply)
        yield* self.printError(`AUTH failed: ${reply.error}\n`);
    } catch (error) {
      // The command itself reports the error.
      if (!(error instanceof NetError)) throw error;
    }
  const human = options.has('no-raw') || (self.stdout.terminal !== undefined && !options.has('raw'));
  const prompt = `${host}:${port}> `;
  function* run(command: readonly string[]): Co<number> {
    try {
      const reply = yield* askRedis(self, host, port, command, undefined, password);
      if (command[0]?.toUpperCase() === 'AUTH' && typeof reply === 'object' && reply && 'ok' in reply)
        password = command.at(-1) ?? '';
      yield* self.print(`${shown(reply, human)}\n`);
      if (typeof reply !== 'object' || reply === null || !('error' in reply)) return 0;
      // The real client exits with 0 after an error, but a script must not take a refusal for success.
      return Number(options.has('e') || reportsLimit(reply.error, 'refused'));
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      const why = error.fault === 'no such host' ? 'Name or service not known' : error.fault.replace(/^c/, 'C');
      yield* self.printError(`Could not connect to Redis at ${host}:${port}: ${why}\n`);
      return 1;
    }
  }
  if (words.length > 0) return yield* run(words);
  for (;;) {
    if (self.stdin.terminal) yield* self.print(prompt);
    const text = yield* self.stdin.read();
    if (text === '') return 0;
    for (const line of text.split('\n').map((each) => each.trim())) {
      if (/^(exit|quit)$/i.test(line)) return 0;
      if (/^(help|clear|connect)\b/i.test(line))
        yield* self.printError(`redis-cli: ${line} is not emulated by Swarmbox.\n`);
      else if (line !== '') yield* run(wordsOf(line));
    }
  }
});
