import { describe, expect, it } from 'vitest';
import type { Errno, Interrupted } from '../../../../src/emulator/host/index.ts';
import { type Program } from '../../../../src/emulator/host/index.ts';
import { millisecond, second, wait, type Co } from '../../../../src/emulator/sim/index.ts';
import { startProgram, testHost } from './test-host.ts';

function* forever(): ReturnType<Program> {
  return yield* wait<number>(() => undefined);
}

describe('exit status', () => {
  it('is the program’s return value modulo 256, a millisecond after the start', () => {
    const { runs, clock } = testHost();
    const before = clock.now;
    expect(
      runs(function* (self) {
        yield* self.print('hi\n');
        return 257;
      }),
    ).toMatchObject({ stdout: 'hi\n', exit: 1 });
    expect(clock.now - before).toBeGreaterThanOrEqual(millisecond);
    expect(clock.now - before).toBeLessThan(2 * millisecond);
  });

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
    ['SIGKILL', 137],
    ['SIGHUP', 129],
  ] as const)('of a program that %s ended is %i', (signal, code) => {
    const { host, clock } = testHost();
    const ran = startProgram(host, forever);
    clock.advance(clock.now + second);
    ran.process.signal(signal);
    clock.advance(clock.now + second);
    expect(ran.exit).toBe(code);
    expect(host.root.processes.has(ran.process.pid)).toBe(false);
  });

  it('is 141 without a message for a broken pipe, 70 with one for a bug in the program', () => {
    const { runs } = testHost();
    const broken = runs(function* (self) {
      const { reader, writer } = self.pipe();
      reader.close();
      yield* writer.write('x');
      return 0;
    });
    expect(broken).toMatchObject({ stderr: '', exit: 141 });
    const bug = runs(function* () {
      throw new TypeError('no such thing');
    });
    expect(bug).toMatchObject({ stderr: 'test: internal error: TypeError: no such thing\n', exit: 70 });
  });
});

describe('signals', () => {
  it('are thrown into a program, which may clean up and continue', () => {
    const { host, clock } = testHost();
    const ran = startProgram(host, function* (self) {
      try {
        return yield* forever();
      } catch (error) {
        yield* self.print(`caught ${(error as Interrupted).signal}`);
        return 3;
      }
    });
    clock.advance(clock.now + second);
    ran.process.signal('SIGTERM');
    clock.advance(clock.now + second);
    expect(ran).toMatchObject({ stdout: 'caught SIGTERM', exit: 3 });
  });

  it('call a handler or are ignored; a child inherits only the latter', () => {
    const { host, clock } = testHost();
    const seen: string[] = [];
    const ran = startProgram(host, function* (self) {
      self.trap('SIGUSR1', () => seen.push('usr1'));
      self.trap('SIGTERM', 'ignore');
      self.trap('SIGINT', () => seen.push('int'));
      const child = self.spawn({ argv: ['child'], program: forever });
      for (const signal of ['SIGTERM', 'SIGUSR1', 'SIGINT'] as const) {
        self.kill(self.pid, signal);
        yield* self.sleep(second);
      }
      self.kill(child.pid, 'SIGTERM');
      yield* self.sleep(second);
      const survived = child.exit === undefined;
      self.kill(child.pid, 'SIGINT');
      const { code } = yield* self.wait(child);
      return survived ? code : 1;
    });
    clock.advance(clock.now + 20 * second);
    expect(seen).toEqual(['usr1', 'int']);
    expect(ran.exit).toBe(130);
  });

  it('do not end a pid 1 without a handler, except SIGKILL from outside, which ends its container', () => {
    const { host, clock } = testHost();
    const space = host.createSpace({ id: 'c1', hostname: 'c1', root: host.emptyTree() });
    const first = startProgram({ root: space }, function* (self) {
      self.spawn({ argv: ['child'], program: forever });
      return yield* forever();
    });
    clock.advance(clock.now + second);
    expect(first.process.pid).toBe(1);
    expect([...space.processes.keys()]).toEqual([1, 2]);
    first.process.signal('SIGTERM');
    first.process.kill(1, 'SIGKILL');
    clock.advance(clock.now + second);
    expect(first.exit).toBeUndefined();
    host.root.processes.get(1)?.kill(first.process.hostPid, 'SIGKILL');
    expect(first.exit).toBe(137);
    expect(space.processes.size).toBe(0);
  });

  it('can stop a process in a loop and continue it there', () => {
    const { host, clock } = testHost();
    let steps = 0;
    const ran = startProgram(host, function* (self) {
      for (;;) {
        steps++;
        yield* self.sleep(10 * millisecond);
      }
    });
    clock.advance(clock.now + second);
    ran.process.signal('SIGSTOP');
    expect(ran.process.state).toBe('T');
    const stopped = steps;
    clock.advance(clock.now + second);
    expect(steps).toBe(stopped);
    ran.process.signal('SIGCONT');
    clock.advance(clock.now + second);
    expect(steps).toBeGreaterThan(stopped + 90);
  });

  it('stop the threads of a process too, including those that start while it is stopped', () => {
    const { host, clock } = testHost();
    const steps = { early: 0, late: 0 };
    let startLate = (): void => undefined;
    const ran = startProgram(host, function* (self) {
      function* count(name: keyof typeof steps): Co<void> {
        for (; ; yield* self.sleep(10 * millisecond)) steps[name]++;
      }
      self.thread(count('early'));
      // A server starts a thread for each request that arrives.
      startLate = () => void self.thread(count('late'));
      return yield* forever();
    });
    clock.advance(clock.now + second);
    ran.process.signal('SIGSTOP');
    const stopped = { ...steps };
    startLate();
    clock.advance(clock.now + second);
    expect(steps).toEqual(stopped);
    ran.process.signal('SIGCONT');
    clock.advance(clock.now + second);
    expect(steps.early).toBeGreaterThan(stopped.early + 90);
    expect(steps.late).toBeGreaterThan(90);
  });

  it('stop a child by SIGTSTP only if its parent waits for that', () => {
    const { runs } = testHost();
    const ran = runs(function* (self) {
      const child = self.spawn({ argv: ['child'], program: forever, newGroup: true });
      yield* self.sleep(second);
      self.kill(-child.pgid, 'SIGTSTP');
      const deaf = child.state;
      const at = self.clock.now;
      self.clock.after(second, () => self.kill(child.pid, 'SIGTSTP'));
      const status = yield* self.wait(child, { untraced: true });
      yield* self.print(`${deaf} ${child.state} ${JSON.stringify(status)} ${self.clock.now - at >= second}`);
      self.kill(child.pid, 'SIGKILL');
      return 0;
    });
    expect(ran.stdout).toBe('S T {"code":148,"signal":"SIGTSTP","stopped":true} true');
  });

  it('do not lose the data of a finished read', () => {
    const { host, clock } = testHost();
    const got: string[] = [];
    const ran = startProgram(host, function* (self) {
      const { reader, writer } = self.pipe();
      self.spawn({
        argv: ['writer'],
        files: new Map([[1, writer]]),
        program: function* (child) {
          for (let i = 0; i < 100; i++) yield* child.print(`${i};`);
          return 0;
        },
      });
      writer.close();
      for (;;) {
        try {
          const data = yield* reader.read();
          if (data === '') return 0;
          got.push(data);
        } catch {
          // try again
        }
      }
    });
    clock.advance(clock.now + 1_010);
    for (let i = 0; i < 200; i++) {
      clock.advance(clock.now + 7);
      ran.process.signal('SIGINT');
    }
    clock.advance(clock.now + second);
    expect(got.join('')).toBe(Array.from({ length: 100 }, (_, i) => `${i};`).join(''));
    expect(ran.exit).toBe(0);
  });
});

describe('programs', () => {
  it('are found on PATH, or fail as missing or not executable', () => {
    const { host, runs } = testHost();
    host.root.files.writeProgram('/usr/bin/hello', function* (self) {
      yield* self.print(self.argv.join(' '));
      return 0;
    });
    host.root.files.writeFile('/root/plain', 'text');
    const ran = runs(function* (self) {
      const codes = ['nosuch', '/root/plain', '/root'].map((name) => {
        try {
          self.spawn({ argv: [name] });
          return 'ok';
        } catch (error) {
          return (error as Errno).code;
        }
      });
      host.root.files.chmod('/root/plain', 0o755);
      try {
        self.spawn({ argv: ['./plain'] });
      } catch (error) {
        codes.push((error as Errno).code);
      }
      yield* self.print(`${codes.join(' ')} ${self.which('hello')} ${self.which('nosuch')} `);
      return (yield* self.wait(self.spawn({ argv: ['hello', 'you'] }))).code;
    });
    expect(ran).toMatchObject({ stdout: 'ENOENT EACCES EACCES ENOEXEC /usr/bin/hello undefined hello you', exit: 0 });
  });

  it('can be scripts, run by the interpreter of their first line', () => {
    const { host, runs } = testHost();
    host.root.files.writeProgram('/bin/interp', function* (self) {
      yield* self.print(self.argv.join('|'));
      return 0;
    });
    host.root.files.writeFile('/root/script', '#! /bin/interp -x  \nbody\n', { mode: 0o755 });
    host.root.files.writeFile('/root/lost', '#!/no/such\n', { mode: 0o755 });
    expect(runs(['./script', 'a', 'b']).stdout).toBe('/bin/interp|-x|./script|a|b');
    expect(() => runs(['./lost'])).toThrow('No such file or directory');
  });

  it('that never wait advance the clock by computing', () => {
    const { host, clock } = testHost();
    let steps = 0;
    const ran = startProgram(host, function* (self) {
      for (;;) {
        steps++;
        yield* self.charge(20);
      }
    });
    clock.advance(clock.now + second);
    expect(steps).toBeGreaterThan(40_000);
    expect(steps).toBeLessThan(60_000);
    expect(ran.process.state).toBe('R');
    ran.process.signal('SIGINT');
    clock.advance(clock.now + millisecond);
    expect(ran.exit).toBe(130);
  });

  it('that write to /dev/null for ever advance the clock too', () => {
    const { host, clock } = testHost();
    const ran = startProgram(host, function* (self) {
      const nothing = yield* self.open('/dev/null', 'w');
      for (;;) yield* nothing.write('y\n'.repeat(1000));
    });
    // The host's own services start first.
    clock.advance(clock.now + second / 10);
    const steps = clock.steps;
    clock.advance(clock.now + second);
    expect(clock.steps - steps).toBeLessThan(2_000);
    ran.process.signal('SIGKILL');
    expect(ran.exit).toBe(137);
  });

  it('leave their children to pid 1 when they end', () => {
    const { host, clock } = testHost();
    let child = 0;
    startProgram(host, function* (self) {
      child = self.spawn({ argv: ['child'], program: forever }).pid;
      return 0;
    });
    clock.advance(clock.now + second);
    expect(host.root.processes.get(child)?.ppid).toBe(1);
  });

  it('run a second coroutine that ends with them', () => {
    const { host, clock } = testHost();
    let ticks = 0;
    const ran = startProgram(host, function* (self) {
      self.thread(
        (function* () {
          for (;;) {
            ticks++;
            yield* self.sleep(second);
          }
        })(),
      );
      yield* self.sleep(5.5 * second);
      return 0;
    });
    clock.advance(clock.now + 20 * second);
    expect(ran.exit).toBe(0);
    expect(ticks).toBe(6);
  });
});
