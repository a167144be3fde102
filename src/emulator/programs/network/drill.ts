import { strftime } from '../../text/strftime.ts';
import { query, readQuestion, withoutFinalDot, answerSize, TTL } from './dns-query.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Prints a name server's answer like Alpine's `drill`. */
export const main = program(function* (self) {
  // The name server gives the same answer over every transport.
  const options = yield* readOptions(self, 'x', { inert: '4 t u' });
  const question = readQuestion(self, options.operands, options.has('x'));
  if (question.name === '') throw new Failure('give a name: drill NAME [@SERVER] [TYPE]');
  const answer = yield* query(self, question);
  if (!answer) throw new Failure(`error sending query: Could not send or receive, because of network error`);
  const { known, records, id } = answer;
  const full = `${withoutFinalDot(question.name)}.`;
  yield* self.print(
    [
      `;; ->>HEADER<<- opcode: QUERY, rcode: ${known ? 'NOERROR' : 'NXDOMAIN'}, id: ${String(id)}\n`,
      `;; flags: qr rd ra ; QUERY: 1, ANSWER: ${String(records.length)}, AUTHORITY: 0, ADDITIONAL: 0 \n`,
      `;; QUESTION SECTION:\n;; ${full}\tIN\t${question.type}\n\n;; ANSWER SECTION:\n`,
      ...records.map((record) => `${full}\t${String(TTL)}\tIN\t${answer.type}\t${record}\n`),
      `\n;; AUTHORITY SECTION:\n\n;; ADDITIONAL SECTION:\n\n;; Query time: 0 msec\n;; SERVER: ${question.at}\n`,
      `;; WHEN: ${strftime('%a %b %e %H:%M:%S %Y', self.clock.now)}\n`,
      `;; MSG SIZE  rcvd: ${String(answerSize(withoutFinalDot(question.name), records.length))}\n`,
    ].join(''),
  );
  return 0;
});
