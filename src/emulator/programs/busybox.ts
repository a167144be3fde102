import { waitForReplacement } from '../bash/process.ts';
import { program, readOptions } from './shared/options.ts';

const places = ['/bin', '/usr/bin', '/sbin', '/usr/sbin'];

/** `busybox NAME …` runs an applet: a program in one of BusyBox's folders. */
export const main = program(function* (self) {
  const [name, ...args] = (yield* readOptions(self, '', { stop: true })).operands;
  if (name === undefined) {
    yield* self.print('BusyBox v1.37.0 multi-call binary.\n\nUsage: busybox [function [arguments]...]\n');
    return 0;
  }
  const { files } = self.space;
  const path = places.map((place) => `${place}/${name}`).find((each) => files.exists(each));
  const applet = path === undefined ? undefined : files.program(path);
  if (!applet) {
    yield* self.printError(`${name}: applet not found\n`);
    return 127;
  }
  return (yield* waitForReplacement(self, self.spawn({ argv: [name, ...args], program: applet }))).code;
});
