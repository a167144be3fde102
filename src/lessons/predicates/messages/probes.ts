import { text } from '../../../i18n/text.ts';

/** The conditions on a host's files and on commands. */
export const probeConditions = {
  exists: text('`{H}`에 `{path}` 파일이 있음', '`{path}` exists on `{H}`'),
  contains: text('`{H}`의 `{path}` 파일에 `{want}` 내용이 있음', '`{path}` on `{H}` contains `{want}`'),
  succeeds: text('`{H}`에서 `{command}` 명령이 성공함', '`{command}` succeeds on `{H}`'),
  exits: text(
    '`{H}`에서 `{command}` 명령이 종료 코드 {exit|으로/로} 끝남',
    '`{command}` on `{H}` exits with code {exit}',
  ),
  prints: text('`{H}`에서 `{command}` 명령이 `{want}` 내용을 출력함', '`{command}` on `{H}` prints `{want}`'),
  printsAndExits: text(
    '`{H}`에서 `{command}` 명령이 `{want}` 내용을 출력하고 종료 코드 {exit|으로/로} 끝남',
    '`{command}` on `{H}` prints `{want}` and exits with code {exit}',
  ),
};
