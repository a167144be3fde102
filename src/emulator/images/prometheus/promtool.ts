import { Errno, NetError, type Process, type Program } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { SettingsError } from './config/decode.ts';
import { loadConfiguration, noticesAbout, RulesError } from './config/load.ts';
import { readRules } from './config/rule-file.ts';
import { CommandLine, FlagError, type FlagTable } from './flags.ts';
import { seriesText, type Labels } from './promql/values.ts';

/* `promtool`: checks files, and asks a server. */

/** The flags of the commands that are emulated. */
const flags: FlagTable = {
  emulated: '',
  notEmulated: `agent enable-feature=... experimental format= header=... http.config.file= ignore-unknown-fields lint=
    lint-fatal query.lookback-delta= syntax-only time=`,
};

function* warn(self: Process, notices: readonly string[]): Co<void> {
  for (const notice of notices) yield* self.printError(`  WARNING: ${notice}\n`);
}

function* failed(self: Process, words: string): Co<number> {
  yield* self.printError(`  FAILED: ${words}\n`);
  return 1;
}

function* checkRules(self: Process, files: readonly string[]): Co<number> {
  let status = 0;
  for (const file of files) {
    yield* self.print(`Checking ${file}\n`);
    try {
      const found = readRules(file, self.space.files.readFile(self.resolve(file)));
      yield* warn(self, noticesAbout(file, found));
      yield* self.print(`  SUCCESS: ${found.groups.flatMap(({ rules }) => rules).length} rules found\n\n`);
    } catch (error) {
      if (!(error instanceof SettingsError) && !(error instanceof Errno)) throw error;
      yield* self.printError(`  FAILED:\n${file}: ${error.message}\n\n`);
      status = 1;
    }
  }
  return status;
}

function* checkConfig(self: Process, file: string): Co<number> {
  yield* self.print(`Checking ${file}\n`);
  try {
    const { settings, ruleFiles } = loadConfiguration(self, file);
    const found = ruleFiles.map(({ path }) => path);
    yield* warn(self, noticesAbout(file, settings));
    for (const name of settings.ruleFiles.filter((each) => !/[*?[]/.test(each)))
      if (!self.space.files.exists(name.startsWith('/') ? name : self.resolve(`${file.replace(/[^/]*$/, '')}${name}`)))
        return yield* failed(self, `${JSON.stringify(name)} does not point to an existing file`);
    if (found.length > 0) yield* self.print(`  SUCCESS: ${found.length} rule files found\n`);
    yield* self.print(` SUCCESS: ${file} is valid prometheus config file syntax\n\n`);
    return found.length > 0 ? yield* checkRules(self, found) : 0;
  } catch (error) {
    if (error instanceof RulesError) return yield* failed(self, error.message);
    if (error instanceof SettingsError) return yield* failed(self, `parsing YAML file ${file}: ${error.message}`);
    if (error instanceof Errno) return yield* failed(self, `open ${file}: ${error.message.toLowerCase()}`);
    throw error;
  }
}

interface Answer {
  readonly error?: string;
  readonly errorType?: string;
  readonly data?: {
    readonly resultType: string;
    readonly result: readonly {
      readonly metric: Labels;
      readonly value?: [number, string];
      readonly values?: [number, string][];
    }[];
  };
}

function* query(self: Process, server: string, expression: string): Co<number> {
  const [, host = '', port = '80'] = /^http:\/\/([^:/]+)(?::(\d+))?\/?$/.exec(server) ?? [];
  if (host === '') {
    yield* self.printError(
      `error creating API client: a server's address is like http://localhost:9090, not ${server}\n`,
    );
    return 1;
  }
  let answer: Answer;
  try {
    const { body } = yield* self.request(`tcp://${host}:${port}`, {
      method: 'POST',
      target: '/api/v1/query',
      headers: { host: `${host}:${port}`, 'content-type': 'application/x-www-form-urlencoded' },
      body: `query=${encodeURIComponent(expression)}`,
    });
    answer = JSON.parse(String(body)) as Answer;
  } catch (error) {
    if (!(error instanceof NetError) && !(error instanceof SyntaxError)) throw error;
    yield* self.printError(`query error: Post "${server.replace(/\/$/, '')}/api/v1/query": ${error.message}\n`);
    return 1;
  }
  const { data } = answer;
  if (!data) {
    yield* self.printError(`query error: ${answer.errorType ?? ''}: ${answer.error ?? ''}\n`);
    return 1;
  }
  if (data.resultType === 'scalar' || data.resultType === 'string') {
    const [at, value] = data.result as unknown as [number, string];
    yield* self.print(`${data.resultType}: ${value} @[${at}]\n`);
    return 0;
  }
  for (const { metric, value, values = value ? [value] : [] } of data.result)
    yield* self.print(
      value
        ? `${seriesText(metric)} => ${value[1]} @[${value[0]}]\n`
        : `${seriesText(metric)} =>\n${values.map(([at, text]) => `${text} @[${at}]\n`).join('')}`,
    );
  return 0;
}

type Command = (self: Process, operands: readonly string[]) => Co<number>;

/** The commands that are emulated, and the names of the operands that they require. */
const commands = new Map<string, readonly [operands: readonly string[], run: Command]>([
  ['check config', [['config-files'], checkConfigs]],
  ['check rules', [['rule-files'], checkRules]],
  ['query instant', [['server', 'expr'], (self, [server = '', expression = '']) => query(self, server, expression)]],
]);

function* checkConfigs(self: Process, files: readonly string[]): Co<number> {
  let status = 0;
  for (const file of files) status = Math.max(status, yield* checkConfig(self, file));
  return status;
}

/** The `promtool` program of a version. */
export const promtool = (version: string): Program =>
  function* (self) {
    const args = self.argv.slice(1).map((word) => (word === '-o' ? '--format' : word));
    if (args[0] === '--version') {
      yield* self.print(`promtool, version ${version} (branch: HEAD, revision: 0000000)\n`);
      return 0;
    }
    const name = args
      .filter((word) => !word.startsWith('-'))
      .slice(0, 2)
      .join(' ');
    const [required = [], run] = commands.get(name) ?? [];
    if (!run) {
      yield* self.printError(
        `promtool ${name} is not emulated by Swarmbox; there are: check config FILE, check rules FILE, query instant SERVER EXPRESSION\n`,
      );
      return 1;
    }
    try {
      const line = new CommandLine(flags, args);
      const operands = line.operands.slice(2);
      const missing = required[operands.length];
      if (missing !== undefined) throw new FlagError(`required argument '${missing}' not provided`);
      if (name === 'query instant' && operands[2] !== undefined) throw new FlagError(`unexpected ${operands[2]}`);
      yield* warn(self, line.notices);
      return yield* run(self, operands);
    } catch (error) {
      if (!(error instanceof FlagError)) throw error;
      yield* self.printError(`promtool: error: ${error.message}, try --help\n`);
      return 1;
    }
  };
