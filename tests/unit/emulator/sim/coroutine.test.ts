import { describe, expect, it } from 'vitest';
import {
  Clock,
  load,
  run,
  sleep,
  wait,
  type Co,
  type Settled,
  type Resume,
} from '../../../../src/emulator/sim/index.ts';

/** Runs a coroutine on a new clock, and records its result and the words that it passes to `say`. */
function start<T>(make: (clock: Clock, say: (word: string) => void) => Co<T>) {
  const clock = new Clock(0);
  const said: string[] = [];
  const ends: Settled<T>[] = [];
  const co = make(clock, (word) => said.push(`${clock.now} ${word}`));
  const routine = run(clock, co, (outcome) => ends.push(outcome));
  return { clock, said, ends, routine };
}

describe('a coroutine', () => {
  it('runs to its first wait at once, then on the clock', () => {
    const { clock, said, ends } = start(function* (clock, say) {
      say('begin');
      yield* sleep(clock, 10);
      say('end');
      return 42;
    });
    expect(said).toEqual(['0 begin']);
    clock.advance(9);
    expect(ends).toEqual([]);
    clock.advance(10);
    expect(said).toEqual(['0 begin', '10 end']);
    expect(ends).toEqual([{ ok: true, value: 42 }]);
  });

  it('continues at once if a wait ends while it starts', () => {
    const { said, ends } = start(function* (_clock, say) {
      for (let i = 0; i < 100_000; i++) yield* wait<number>((resume) => void resume.value(i));
      say('through');
    });
    expect(said).toEqual(['0 through']);
    expect(ends).toEqual([{ ok: true, value: undefined }]);
  });

  it('gets the error of a failed wait thrown', () => {
    const { ends } = start(function* () {
      try {
        yield* wait((resume) => void resume.error(new Error('refused')));
      } catch (error) {
        return (error as Error).message;
      }
      return 'not thrown';
    });
    expect(ends).toEqual([{ ok: true, value: 'refused' }]);
  });

  it('ends with the error that it does not catch', () => {
    const error = new Error('lost');
    const { ends, routine } = start(function* () {
      throw error;
    });
    expect(ends).toEqual([{ ok: false, error }]);
    expect(routine.done).toBe(true);
  });

  it('uses only the first result of a wait', () => {
    let resume: Resume<string> | undefined;
    const { clock, ends } = start(function* (clock) {
      const first = yield* wait<string>((given) => {
        resume = given;
        return undefined;
      });
      yield* sleep(clock, 5);
      return first;
    });
    resume?.value('first');
    resume?.value('second');
    resume?.error(new Error('third'));
    clock.advance(1);
    resume?.value('late'); // its wait is over, so this value must not end the sleep
    clock.advance(4);
    expect(ends).toEqual([]);
    clock.advance(6);
    expect(ends).toEqual([{ ok: true, value: 'first' }]);
  });
});

describe('an interrupt', () => {
  it('is thrown where the coroutine waits, and cancels that wait', () => {
    let stopped = 0;
    const { clock, routine, ends } = start(function* () {
      try {
        yield* wait(() => () => stopped++);
      } catch (error) {
        return error;
      }
      return undefined;
    });
    routine.interrupt('SIGINT');
    expect(stopped).toBe(1);
    expect(ends).toEqual([]); // the end is reported at the present time, but not within the call
    clock.advance(0);
    expect(ends).toEqual([{ ok: true, value: 'SIGINT' }]);
  });

  it('comes at the next wait if the current one has just ended, whose result is not lost', () => {
    let resume: Resume<string> | undefined;
    const { clock, routine, ends } = start(function* () {
      const data = yield* wait<string>((given) => void (resume = given));
      try {
        return yield* wait<string>(() => undefined);
      } catch (error) {
        return [data, error];
      }
    });
    resume?.value('data');
    routine.interrupt('SIGINT');
    clock.advance(0);
    expect(ends).toEqual([{ ok: true, value: ['data', 'SIGINT'] }]);
  });

  it('lets its finally blocks wait', () => {
    const { clock, routine, said, ends } = start(function* (clock, say) {
      try {
        yield* sleep(clock, 100);
      } finally {
        say('cleaning');
        yield* sleep(clock, 5);
        say('clean');
      }
    });
    clock.advance(10);
    routine.interrupt('SIGTERM');
    clock.advance(200);
    expect(said).toEqual(['10 cleaning', '15 clean']);
    expect(ends).toEqual([{ ok: false, error: 'SIGTERM' }]);
  });

  it('has no effect on a finished coroutine', () => {
    const { clock, routine, ends } = start(function* (clock) {
      yield* sleep(clock, 1);
    });
    clock.advance(1);
    routine.interrupt('SIGINT');
    clock.advance(2);
    expect(ends).toHaveLength(1);
  });

  it('can be followed by another at once: both are thrown in order', () => {
    const { clock, routine, ends } = start(function* () {
      const errors: unknown[] = [];
      while (errors.length < 2)
        try {
          yield* wait(() => undefined);
        } catch (error) {
          errors.push(error);
        }
      return errors;
    });
    routine.interrupt('SIGINT');
    routine.interrupt('SIGTERM');
    clock.advance(0);
    expect(ends).toEqual([{ ok: true, value: ['SIGINT', 'SIGTERM'] }]);
  });

  it('from within, while the coroutine runs, is thrown at its next wait', () => {
    const clock = new Clock(0);
    const ends: Settled<unknown>[] = [];
    const seen: string[] = [];
    function* program(): Co<unknown> {
      yield* sleep(clock, 1);
      routine.interrupt('self');
      seen.push('goes on');
      try {
        yield* sleep(clock, 10);
      } catch (error) {
        seen.push(`${clock.now}`);
        return error;
      }
      return 'slept';
    }
    const routine = run(clock, program(), (outcome) => ends.push(outcome));
    clock.advance(20);
    expect(seen).toEqual(['goes on', '1']);
    expect(ends).toEqual([{ ok: true, value: 'self' }]);
  });
});

describe('a stop', () => {
  it('delays the result of a wait until the coroutine is continued', () => {
    const { clock, routine, said } = start(function* (clock, say) {
      yield* sleep(clock, 10);
      say('awake');
    });
    routine.stop();
    clock.advance(20);
    expect(said).toEqual([]);
    expect(routine).toMatchObject({ stopped: true, waiting: true });
    routine.continue();
    clock.advance(20);
    expect(said).toEqual(['20 awake']);
  });

  it('delays an interrupt as well', () => {
    const { clock, routine, ends } = start(function* (clock) {
      yield* sleep(clock, 10);
    });
    routine.stop();
    routine.interrupt('SIGTERM');
    clock.advance(5);
    expect(ends).toEqual([]);
    routine.continue();
    clock.advance(5);
    expect(ends).toEqual([{ ok: false, error: 'SIGTERM' }]);
  });
});

describe('a kill', () => {
  it('drops the coroutine: none of its code runs, and no end is reported', () => {
    let stopped = 0;
    const { clock, routine, said, ends } = start(function* (_clock, say) {
      try {
        yield* wait(() => () => stopped++);
      } finally {
        say('finally');
      }
    });
    routine.kill();
    clock.advance(100);
    expect({ stopped, said, ends, done: routine.done }).toEqual({ stopped: 1, said: [], ends: [], done: true });
  });

  it('discards a pending result or interrupt', () => {
    let resume: Resume<void> | undefined;
    const { clock, routine, said } = start(function* (_clock, say) {
      yield* wait<void>((given) => void (resume = given));
      say('resumed');
    });
    resume?.value();
    routine.interrupt('SIGINT');
    routine.kill();
    clock.advance(1);
    expect(said).toEqual([]);
  });

  it('from within, while a wait starts, cancels that wait', () => {
    const clock = new Clock(0);
    let cancelled = 0;
    function* program(): Co<void> {
      yield* sleep(clock, 1);
      yield* wait(() => {
        routine.kill();
        return () => cancelled++;
      });
    }
    const routine = run(clock, program(), () => undefined);
    clock.advance(1);
    expect(cancelled).toBe(1);
  });

  it('from within takes effect at its next wait', () => {
    const clock = new Clock(0);
    let ended = false;
    function* program(): Co<void> {
      yield* sleep(clock, 1);
      routine.kill();
      yield* sleep(clock, 10);
    }
    const routine = run(clock, program(), () => (ended = true));
    clock.advance(20);
    expect(ended).toBe(false);
    expect(clock.next()).toBeUndefined();
  });
});

describe('load', () => {
  const opened = (clock: Clock) => clock.holds.map((hold) => hold);

  it('stops time, and returns the imported module', () => {
    const { clock, ends } = start(() => load(() => Promise.resolve('module')));
    expect(clock.advance(5)).toBe('held');
    for (const hold of opened(clock)) hold.resolve('module');
    clock.release();
    expect(clock.advance(5)).toBe('reached');
    expect(ends).toEqual([{ ok: true, value: 'module' }]);
  });
});
