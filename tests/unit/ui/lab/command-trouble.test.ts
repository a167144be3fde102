import { expect, test } from 'vitest';
import { troubleOf } from '../../../../src/ui/lab/why/command-trouble.ts';

const minute = 60e6;
const hanging = (text: string, now = minute) => troubleOf({ id: 0, at: 0, text }, now);
const interrupted = (text: string) => troubleOf({ id: 0, at: 0, text, exit: 130, isInterrupted: true }, minute);

test.each([
  'docker service scale web=3',
  'sudo docker -H a node ls',
  'docker exec -it a curl b',
  'cd; curl -f a | head',
])('%s can hang', (text) => {
  expect([hanging(text, 1e6), hanging(text), interrupted(text)]).toEqual([undefined, 'waiting', 'interrupted']);
});

test.each([
  'ssh swarm-worker1',
  'docker exec -it a sh',
  'watch docker service ls',
  'docker service logs -tf web',
  'docker service logs web --follow',
  'docker events',
  'while true; do curl a; done',
  'nc -lp 80',
  'ping a',
  'docker service inspect web | less',
  'docker secret create a -',
])('%s is meant to keep running', (text) => {
  expect([hanging(text), interrupted(text)]).toEqual([undefined, undefined]);
});

test.each([
  ['curl a', 7, 'failed'],
  ['ssh a', 255, 'failed'],
  ['curl a', 0, undefined],
  ['dokcer ps', 127, undefined],
  ['docker ps | grep a', 1, undefined],
  ['timeout 5 tcpdump', 124, undefined],
])('%s with exit code %i: %s', (text, exit, trouble) => {
  expect(troubleOf({ id: 0, at: 0, text, exit }, minute)).toBe(trouble);
});
