import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';

/** Runs a command on another host over ssh, or on this one. Returns its output and status. */
export function* runOn(
  self: Process,
  host: string | undefined,
  command: string,
  input = '',
  sshOptions: readonly string[] = [],
): Co<{ text: string; code: number }> {
  const [sent, heard] = [self.pipe(), self.pipe()];
  const child = self.spawn({
    argv: host === undefined ? ['sh', '-c', command] : ['ssh', ...sshOptions, host, command],
    files: new Map([...self.files, [0, sent.reader], [1, heard.writer]]),
  });
  sent.reader.close();
  heard.writer.close();
  const end = self.thread(
    (function* () {
      yield* sent.writer.write(input);
      sent.writer.close();
    })(),
  );
  const text = yield* self.readAll(heard.reader);
  heard.reader.close();
  const { code } = yield* self.wait(child);
  end();
  return { text, code };
}
