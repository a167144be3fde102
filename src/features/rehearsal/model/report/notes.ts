import { say, text, type Text } from '../../../../i18n/text.ts';
import { kinds } from '../findings/kinds.ts';
import type { Rehearsal } from '../types.ts';
import { grouped, selectionOf, servicesIn, type Group } from './selection.ts';

const texts = {
  more: text('그 밖의 오류와 경고: {list}.', 'More errors and warnings: {list}.'),
  existing: text('운영 중인 버전에도 있는 위험: {list}.', 'Already in the running version: {list}.'),
  accepted: text('스택 파일에서 허용한 항목: {list}.', 'Accepted in the stack file: {list}.'),
  failed: text('리허설에서 {list} 서비스가 뜨지 않았어요. {guess}', "{list} didn't come up. {guess}"),
  unchecked: text(
    '에뮬레이션하지 않는 기능이나 변수의 실제 값이 필요해서 확인하지 못한 서비스: {list}.',
    "Not checked, for lack of an emulated feature or a variable's real value: {list}.",
  ),
  pinned: text(
    '노드에 장애가 나면 그 노드에 고정된 서비스는 복구될 때까지 중단돼요: {list}.',
    'If its node fails, a pinned service is down until that node is back: {list}.',
  ),
  advice: text('일반적인 권장 사항: {list}.', 'General advice: {list}.'),
};

function listing(template: Text, items: readonly (string | Text)[]): Text[] {
  const list = (language: keyof Text): string =>
    [...new Set(items.map((item) => (typeof item === 'string' ? item : item[language])))].join(', ');
  return items.length > 0 ? [say(template, { list: text(list('ko'), list('en')) })] : [];
}

const kindsIn = (groups: readonly Group[]): Text[] =>
  grouped(groups.flat(), ({ kind }) => kind).map((group) => {
    const [[{ kind }], service] = [group, servicesIn(group)];
    const label = kinds.get(kind)?.label ?? kind;
    return say(service ? text('{label}({service})', '{label} ({service})') : text('{label}', '{label}'), {
      label,
      service,
    });
  });

/** One line for each group of findings that a short report leaves out. The page folds them instead. */
export function omissionsOf(rehearsal: Rehearsal): Text[] {
  const selection = selectionOf(rehearsal);
  return (['more', 'existing', 'accepted'] as const).flatMap((key) => listing(texts[key], kindsIn(selection[key])));
}

/** The services that went down with a node, because their constraints allow no other. */
const pinnedIn = ({ losses }: Rehearsal): string[] =>
  losses
    .filter(({ of }) => of === 'node')
    .flatMap(({ services, waiting }) =>
      services.filter(
        ({ service, before, isDown }) =>
          before > 0 && isDown && waiting.some((each) => each.service === service && each.unmet === 'constraints'),
      ),
    )
    .map(({ service }) => service)
    .sort();

/** What a pinned service risks, what couldn't be checked, and the general advice, in a line each. */
export function notesOf(rehearsal: Rehearsal): Text[] {
  const { caveats = [], unchecked = [], refusal } = rehearsal;
  const general = refusal === undefined ? selectionOf(rehearsal).general.flat() : [];
  const failures = grouped(
    general.filter(({ kind }) => kinds.get(kind)?.topic === 'failure'),
    ({ guess }) => guess?.en ?? '',
  );
  return [
    ...listing(texts.pinned, pinnedIn(rehearsal)),
    ...caveats,
    ...general.flatMap(({ kind, what }) => (kind === 'unset-variable' ? what : [])),
    ...failures.map((group) => say(texts.failed, { list: servicesIn(group), guess: group[0].guess ?? '' })),
    ...listing(
      texts.unchecked,
      unchecked.map(({ service }) => service),
    ),
    ...listing(
      texts.advice,
      general.flatMap(({ kind }) => kinds.get(kind)?.advice ?? []),
    ),
  ];
}
