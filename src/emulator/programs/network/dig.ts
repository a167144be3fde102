import type { Process } from '../../host/index.ts';
import { second } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { query, readQuestion, withoutFinalDot, answerSize, TTL, type Answer, type DnsQuestion } from './dns-query.ts';
import { Failure, NotEmulated, oneOf, program, readOptions } from '../shared/options.ts';

/** Tabs up to a column, at least one. */
const upTo = (column: number, text: string): string =>
  text + '\t'.repeat(Math.max(1, Math.ceil((column - text.length) / 8)));

const sections = ['cmd', 'comments', 'question', 'answer', 'authority', 'additional', 'stats'];

/** Reads the options that begin with a plus. Names have no search domains, so `+search` changes nothing. */
function readSettings(words: readonly string[]): { on: ReadonlySet<string>; tries: number; timeout: number } {
  const settings = { on: new Set([...sections, 'recurse']), tries: 3, timeout: 5 };
  for (const word of words) {
    const [, no, name = '', value] = /^\+(no)?([a-z]+)(?:=(\d{1,3}))?$/.exec(word) ?? [];
    if (value && /^time(out)?$/.test(name)) settings.timeout = Number(value) || 1;
    else if (value && /^(tries|retry)$/.test(name)) settings.tries = Number(value) + (name === 'retry' ? 1 : 0) || 1;
    else if (![...sections, 'all', 'short', 'recurse', 'tcp', 'search'].includes(name))
      throw new NotEmulated(`option ${word}`);
    else for (const each of name === 'all' ? sections : [name]) settings.on[no ? 'delete' : 'add'](each);
  }
  return settings;
}

const banner = ({ argv }: Process): string =>
  `\n; <<>> DiG 9.18.33-1~deb12u2-Debian <<>> ${argv.slice(1).join(' ')}\n;; global options: +cmd\n`;

function digText(
  self: Process,
  question: DnsQuestion,
  { known, type, records, id }: Answer,
  on: ReadonlySet<string>,
): string {
  if (on.has('short')) return records.map((record) => `${record}\n`).join('');
  const name = withoutFinalDot(question.name);
  const part = (key: string, text: string): string => (on.has(key) ? text : '');
  const section = (key: string, rows: string): string =>
    rows && part(key, on.has('comments') ? `;; ${key.toUpperCase()} SECTION:\n${rows}\n` : rows);
  return [
    part('cmd', banner(self)),
    part(
      'comments',
      `;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: ${known ? 'NOERROR' : 'NXDOMAIN'}, id: ${id}\n`,
    ),
    part(
      'comments',
      `;; flags: qr ${part('recurse', 'rd ')}ra; QUERY: 1, ANSWER: ${records.length}, AUTHORITY: 0, ADDITIONAL: 0\n\n`,
    ),
    section('question', `${upTo(32, `;${name}.`)}IN\t${question.type}\n`),
    section('answer', records.map((record) => `${upTo(24, `${name}.`)}${TTL}\tIN\t${type}\t${record}\n`).join('')),
    part(
      'stats',
      `;; Query time: 0 msec\n;; SERVER: ${question.at}#53(${question.at}) (${on.has('tcp') ? 'TCP' : 'UDP'})\n`,
    ),
    part(
      'stats',
      `;; WHEN: ${strftime('%a %b %d %H:%M:%S UTC %Y', self.clock.now)}\n;; MSG SIZE  rcvd: ${answerSize(name, records.length)}\n\n`,
    ),
  ].join('');
}

/** Prints a name server's complete answer. */
export const main = program(function* (self) {
  // There is only IPv4, and no ~/.digrc.
  const { has, values, operands } = yield* readOptions(self, 't= q= x= p=', { inert: '4 r' });
  for (const port of values('p')) oneOf(port, ['53'], 'asking at port ');
  const { on, tries, timeout } = readSettings(operands.filter((word) => word.startsWith('+')));
  const words = [...values('q'), ...values('x'), ...operands.filter((word) => !word.startsWith('+')), ...values('t')];
  const question = readQuestion(self, words, has('x'));
  if (question.name === '') throw new Failure('give a name: dig [@SERVER] NAME [TYPE] [+short]');
  const answer = yield* query(self, question, tries * timeout * second);
  const silence = `;; communications error to ${question.at}#53: timed out\n`.repeat(tries);
  yield* self.print(
    answer ? digText(self, question, answer, on) : `${silence}${banner(self)};; no servers could be reached\n\n`,
  );
  return answer ? 0 : 9;
});
