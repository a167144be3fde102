import { Lexer, Parser } from 'yaml';
import { DEEPEST, parseYaml, YamlError } from '../../../lab/rules/compose-files.ts';
import type { LabHeader } from '../../../lab/index.ts';
import { say, type Text } from '../../../i18n/text.ts';
import { readFiles } from './lines.ts';
import { entriesIn, mappingIn, resolvedFiles, textsIn } from './resolved.ts';
import type { Place, RehearsalInput } from './types.ts';

/** What a rehearsal can finish within minutes. `values` and `characters` are per file, with its aliases expanded. */
export const limits = {
  tasks: 2000,
  services: 500,
  ports: 2000,
  depth: DEEPEST,
  values: 100_000,
  characters: 5_000_000,
} as const;

const texts = {
  depth: {
    ko: '{at}YAML이 너무 깊게 중첩돼 있어요. Swarmbox는 {depth}단계까지 읽어요.',
    en: '{at}This YAML is nested too deeply. Swarmbox reads up to {depth} levels.',
  },
  size: {
    ko: '{at}별칭(alias)을 펼치면 파일이 너무 커져요. Swarmbox는 값 {values}개, {characters}자, 원래 크기의 100배까지 읽어요.',
    en: '{at}This file is too large once its aliases are expanded. Swarmbox reads up to {values} values, {characters} characters, and 100 times what the file spells out.',
  },
  tasks: {
    ko: '{at}스웜의 태스크가 {n}개가 되는데, Swarmbox는 {tasks}개까지 리허설해요. 레플리카를 줄여서 해 보세요.',
    en: '{at}The swarm would have {n} tasks, but Swarmbox rehearses up to {tasks}. Try it with fewer replicas.',
  },
  ports: {
    ko: '{at}TCP 포트 {n}개를 공개하는데, Swarmbox는 {ports}개까지 리허설해요. 범위를 줄여서 해 보세요.',
    en: '{at}This publishes {n} TCP ports, but Swarmbox rehearses up to {ports}. Try it with a shorter range.',
  },
  services: {
    ko: '스웜의 서비스가 {n}개가 되는데, Swarmbox는 {services}개까지 리허설해요.',
    en: 'The swarm would have {n} services, but Swarmbox rehearses up to {services}.',
  },
} satisfies Record<string, Text>;

/** The input is too large to rehearse, which says nothing about whether Docker accepts it. */
export class LimitError extends Error {
  readonly text: Text;

  constructor(cause: keyof typeof texts, place?: Place, n = 0) {
    const text = say(texts[cause], { ...limits, n, at: place ? `${place.file}:${place.line}: ` : '' });
    super(text.en);
    this.text = text;
  }
}

/** Throws LimitError for a file that would overwhelm a parser, so call it before anything else reads the files. */
export function checkLimits({ stack, before }: Pick<RehearsalInput, 'stack' | 'before'>): void {
  for (const { name: file, text } of [...stack.files, ...(before?.files ?? [])]) {
    try {
      parseYaml(text, limits);
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      if (error.limit) throw new LimitError(error.limit, { file, line: error.line ?? 1 });
    }
    // Docker stops at the first error or `---`, but the parser that finds lines reads on.
    let line = 0;
    const parser = new Parser(() => line++);
    for (const token of new Lexer().lex(text)) {
      Array.from(parser.next(token));
      // Its stack also holds the document and a scalar.
      if (parser.stack.length > limits.depth + 2) throw new LimitError('depth', { file, line: line + 1 });
    }
  }
}

/** Throws LimitError if the swarm has too many tasks, services or ports, before or after the deployment. */
export function checkTasks(input: RehearsalInput, variables: Record<string, string>, header: LabHeader): void {
  const { length: hosts } = header.topology.hosts;
  const tasks = new Map<string, number>();
  for (const { Name, Mode } of header.twin?.objects.services.map(({ Spec }) => Spec) ?? [])
    tasks.set(Name, Mode.Replicated?.Replicas ?? Mode.ReplicatedJob?.TotalCompletions ?? hosts);
  for (const files of [[], input.before?.files ?? [], input.stack.files]) {
    const merged = new Map<string, { mode?: unknown; replicas?: unknown; published: string[] }>();
    for (const [name, { deploy, ports }] of entriesIn(resolvedFiles(files, variables), 'services')) {
      const earlier = merged.get(name);
      merged.set(name, {
        ...earlier,
        ...mappingIn(deploy),
        published: [...(earlier?.published ?? []), ...textsIn(ports)],
      });
    }
    const lines = readFiles(files);
    let largest = { name: '', count: 0 };
    for (const [name, { mode, replicas = 1, published }] of merged) {
      const count = String(mode).startsWith('global') ? hosts : Math.max(0, Number(replicas) || 0);
      tasks.set(`${input.name}_${name}`, count);
      const ranges = published.join('\n').matchAll(/(\d+)-(\d+)(?!.*udp).*/g);
      const ports = [...ranges].reduce((sum, [, from, to]) => sum + Number(to) - Number(from) + 1, 0);
      if (ports > limits.ports) throw new LimitError('ports', lines.lineOf(['services', name, 'ports']), ports);
      if (count > largest.count) largest = { name, count };
    }
    if (tasks.size > limits.services) throw new LimitError('services', undefined, tasks.size);
    const total = [...tasks.values()].reduce((sum, count) => sum + count, 0);
    if (total > limits.tasks)
      throw new LimitError('tasks', lines.lineOf(['services', largest.name, 'deploy', 'replicas']), total);
  }
}
