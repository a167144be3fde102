import { describe, expect, it } from 'vitest';
import expected from './text.expected.json' with { type: 'json' };
import { machine, run } from '../bash/machine.ts';

/* The outputs of Debian 12's text tools for a table such as that of `docker service ls`, in the file t. */
describe('text tools', () => {
  it.each(expected.cases)('$line', async ({ line, out, err, status }) => {
    const on = machine();
    on.host.root.files.mkdir('/data');
    on.host.root.files.writeFile('/data/t', expected.table);
    expect(await run(['bash', '-c', `cd /data; ${line}`], '', on)).toEqual({ out, err, status });
  });

  it("sed doesn't call a command unknown that is only not emulated", async () => {
    expect((await run(['sed', '1r more.txt'])).err).toBe("sed: the command `r' is not emulated by Swarmbox.\n");
    expect((await run(['sed', 'k'])).err).toContain("unknown command: `k'");
  });
});
