import { createHash } from 'node:crypto';
import { normalize } from 'node:path';
import { rolldown, type InputOptions, type OutputChunk } from 'rolldown';
import { toolsQuery } from '../../ui/offline/protocol.ts';

/*
 * The labs' worker and the tools' worker both need the whole emulator, which is 2 MB. Classic scripts can't import
 * modules, so the two are built as CommonJS chunks: emulator.js has the labs' chunks, and tools.js adds its own to them.
 */

const tableOf = (chunks: readonly OutputChunk[]): string =>
  chunks.map(({ fileName, code }) => `"./${fileName}"(require,exports){${code}\n}`).join(',');

/** The code is wrapped in a function, because a sandboxed frame makes a worker from its source (start-worker.ts). */
const emulatorScript = (chunks: readonly OutputChunk[]): string => `self.swarmboxEmulator=function(entry,more){
"use strict";
const chunks={${tableOf(chunks)},...more},loaded={};
const require=(name)=>(loaded[name]||chunks[name](require,loaded[name]={}),loaded[name]);
require(entry??"./lab.js")}`;

/** Builds the scripts emulator.js and tools.js from the entry files of their workers. */
export async function buildWorkers(
  input: { readonly lab: string; readonly tools: string },
  options: InputOptions,
): Promise<{ emulator: string; tools: string }> {
  const inLab = new Set<string>();
  const built = await rolldown({
    ...options,
    input,
    plugins: [
      options.plugins,
      {
        name: 'swarmbox:lab-modules',
        buildEnd() {
          for (const id of inLab.add(normalize(input.lab))) {
            const { importedIds, dynamicallyImportedIds } = this.getModuleInfo(id)!;
            for (const imported of [...importedIds, ...dynamicallyImportedIds]) inLab.add(imported);
          }
        },
      },
    ],
  });
  const { output } = await built.generate({
    format: 'cjs',
    dynamicImportInCjs: false,
    // A module still runs only when it's imported, whichever chunk it's in.
    strictExecutionOrder: true,
    codeSplitting: { groups: [{ name: 'emulator', test: (id) => inLab.has(id) }] },
    minify: true,
    comments: { annotation: false },
  });
  await built.close();

  const chunks = output.filter((file) => file.type === 'chunk');
  const shared = new Set(chunks.filter(({ fileName }) => fileName === 'lab.js'));
  for (const { imports, dynamicImports } of shared)
    for (const chunk of chunks) if ([...imports, ...dynamicImports].includes(chunk.fileName)) shared.add(chunk);
  const emulator = emulatorScript([...shared]);
  const version = createHash('sha256').update(emulator).digest('hex').slice(0, 8);
  const own = tableOf(chunks.filter((chunk) => !shared.has(chunk)));
  return {
    emulator,
    tools: `"use strict";importScripts("emulator.js?${toolsQuery}=${version}");swarmboxEmulator("./tools.js",{${own}})`,
  };
}
