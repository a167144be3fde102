import type { Chain, WhyQuestion, TermKind } from '../../lab/why/types.ts';
import type { Rule, Situation } from './diagnosis.ts';
import { columnsOf, isHeader } from '../model/table.ts';
import { refusalFor, requirementsIn, taskErrors } from '../../lab/rules/task-errors.ts';

/* Explains the reasons in `no suitable node (…)`, one rule for each requirement of the scheduler. */

const messages: readonly (readonly [rule: string, output: RegExp, ko: string, en: string])[] = [
  [
    'constraints-unmet',
    refusalFor('constraints'),
    '제약 조건에 맞는 노드가 없어요. 조건에 오타가 없는지, 노드에 그 라벨이 있는지 확인해 보세요.',
    'No node satisfies the constraints. Check them for typos, and make sure the nodes have the labels they refer to.',
  ],
  [
    'resources-short',
    refusalFor('resources'),
    '예약한 만큼 CPU나 메모리가 남은 노드가 없어요. 예약을 줄이거나 노드를 추가하세요.',
    'No node has enough CPU or memory left for this reservation. Reserve less, or add a node.',
  ],
  [
    'node-limit',
    refusalFor('max-replicas'),
    '모든 노드가 노드당 최대 태스크 수를 채웠어요. 레플리카를 줄이거나 한도를 올리세요.',
    'Every node has reached the limit on replicas per node. Run fewer replicas, or raise the limit.',
  ],
  [
    'host-port-taken',
    refusalFor('ports'),
    '그 포트를 쓸 수 있는 노드가 없어요. host 모드에서는 노드 하나에 태스크 하나만 떠요.',
    'That port is in use on every node. In host mode, each node can run only one of these tasks.',
  ],
  [
    'nodes-closed',
    refusalFor('available'),
    '새 태스크를 받지 않는 노드가 있어요. `docker node ls`의 AVAILABILITY 열을 보세요.',
    "Some nodes aren't accepting new tasks. Check the AVAILABILITY column in `docker node ls`.",
  ],
  [
    'bracket-cut',
    new RegExp(`"${taskErrors['no-node'].source} \\([^)"]*…`),
    '괄호 안에 이유가 나와요. `--no-trunc`를 붙이면 끝까지 볼 수 있어요.',
    'The reason is in the parentheses. Add `--no-trunc` to see all of it.',
  ],
];

const ruleFor: Partial<Record<TermKind, string>> = {
  'unmet.constraints': 'constraints-unmet',
  'unmet.key': 'constraints-unmet',
  'unmet.resources': 'resources-short',
  'unmet.max-replicas': 'node-limit',
  'unmet.ports': 'host-port-taken',
  'unmet.both': 'nodes-closed',
  'unmet.state': 'nodes-closed',
  'unmet.availability': 'nodes-closed',
};

/** Docker's message doesn't say which of several reasons matters, so the lab is asked about such a task. */
function question(_: unknown, { output, view }: Situation): WhyQuestion | undefined {
  const listed = Object.values(view?.swarm?.tasks ?? {}).filter(
    ({ state, desiredState, error }) =>
      state === 'pending' &&
      desiredState === 'running' &&
      requirementsIn({ error }).length > 1 &&
      output.includes(error),
  );
  const task = listed.find(({ id }) => output.includes(id)) ?? listed[0];
  return task && { about: 'task', id: task.id };
}

/** Whether some nodes satisfy the constraints, and the scheduler refused none of them for this rule's reason. */
function isBesideThePoint(rule: string, chain: Chain | undefined): boolean {
  if (chain?.question.kind !== 'task.waiting' || chain.table?.kind !== 'scheduler') return false;
  const eligible = chain.table.rows
    .map(({ cells }) => cells.flat().map((cell) => typeof cell === 'object' && ruleFor[cell.kind]))
    .filter((rules) => !rules.includes('constraints-unmet'));
  return eligible.length > 0 && !eligible.flat().includes(rule);
}

export const schedulingRules: readonly Rule[] = messages.map(([rule, output, ko, en]) => ({
  rule,
  docker: ['service ps', 'node ps', 'stack ps'],
  output,
  question,
  values: (_, { chain }) => (isBesideThePoint(rule, chain) ? undefined : {}),
  message: { ko, en },
}));

/**
 * The output of `docker service ps` without past tasks that explain nothing: the history of a slot is relevant only
 * while its newest task has the same image and does not run either. Other outputs are returned unchanged.
 */
export function presentRows(output: string): string {
  const lines = output.split('\n');
  const at = lines.findIndex((line) => isHeader(line) && line.includes('DESIRED STATE'));
  if (at < 0) return output;
  const columns = columnsOf(lines[at]!);
  const cell = (line: string, name: string): string => {
    const column = columns.find((each) => each.name === name);
    return column ? line.slice(column.from, column.to).trim() : '';
  };
  let newest = '';
  return lines
    .filter((line, n) => {
      if (n <= at) return true;
      if (!cell(line, 'NAME').startsWith('\\_')) {
        newest = line;
        return true;
      }
      // A past task that waited for a node does not explain the state of its successor.
      if (taskErrors['no-node'].test(line) || /^(Running|Complete)/.test(cell(newest, 'CURRENT STATE'))) return false;
      return cell(line, 'IMAGE') === cell(newest, 'IMAGE');
    })
    .join('\n');
}
