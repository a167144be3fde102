import { expect, test } from 'vitest';
import { ShellLine } from '../../../../src/ui/lab/terminal/shell-line.ts';

const prompt = 'root@swarm-manager:~# ';

function completed(typed: string, completion: string): ShellLine {
  const line = new ShellLine();
  expect(line.handOver(typed, prompt)).toBe(typed);
  expect(line.follow(typed, prompt + completion)).toBe(completion);
  return line;
}

test('after a completion, the shell gets only what is typed next', () => {
  expect(completed('docker ser', 'docker service ').handOver('docker service ls', '')).toBe('ls');
});

test('an edit in the field erases the shell’s line as far back as needed', () => {
  expect(completed('', 'echo 한글 ab').handOver('echo 한 ab', '')).toBe(`${'\x7f'.repeat(4)} ab`);
});

test('keys that are typed before the completion arrives come after it', () => {
  const line = new ShellLine();
  line.handOver('hostn', prompt);
  expect(line.follow('hostn-i', `${prompt}hostname `)).toBe('hostname -i');
});

test('other output leaves the field alone', () => {
  const line = completed('docker s', 'docker s');
  expect(line.follow('docker s', 'service  stack  swarm')).toBe('docker s');
  expect(line.end('docker swarm')).toBe('warm');
  expect(line.follow('new', `${prompt}old`)).toBe('new');
});

test("text that is left on the shell's line comes before the field's, and can be erased", () => {
  const line = new ShellLine();
  expect(line.adopt('gs', `${prompt}docker lo`)).toBe('docker logs');
  expect(line.adopt('docker logs', `${prompt}docker lo`)).toBe('docker logs');
  expect(line.handOver('docker ps', '')).toBe('\x7f\x7fps');
});

test.each([prompt, 'Password: ', '# a comment'])('there is nothing to adopt from “%s”', (cursorLine) => {
  const line = new ShellLine();
  expect(line.adopt('ls', cursorLine)).toBe('ls');
  expect(line.isShared).toBe(false);
});

test('a line that is handed over before there is a prompt does not take the prompt into the field', () => {
  const line = new ShellLine();
  expect(line.handOver('docker ser', '')).toBe('docker ser');
  expect(line.follow('docker ser', prompt)).toBe('docker ser');
  expect(line.follow('docker serls', `${prompt}docker service `)).toBe('docker service ls');
});
