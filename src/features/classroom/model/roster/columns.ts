import type { Rows } from './sheet.ts';

/* Recognizes the headings of a roster's columns. */

/** Headings in lower case, with letters only. If a roster has several of a kind, the first in this list counts. */
const headings = {
  name: 'fullname studentname 성명 학생명 학생이름 학생성명 수강생명 한글성명 한글이름 전체이름 name names 이름 displayname firstnamelastname firstnamesurname learnername participantname employeename staffname 사원명 직원명 성함 student students learner participant attendee 학생 수강생 학습자 참가자',
  first: 'firstname givenname givennames forename first vorname prénom',
  last: 'lastname surname familyname last nachname nom 성',
  studentId:
    'sisuserid sisid idnumber studentid studentnumber studentno 학번 학번사번 id번호 학생번호 사번 사원번호 직원번호 employeeid employeenumber employeeno staffid staffnumber matrikelnummer sid id userid',
  email:
    'email emailaddress studentemail workemail companyemail schoolemail 회사이메일 학교이메일 mail emailadresse 이메일 이메일주소 메일 메일주소 전자우편 전자우편주소',
  login: 'sisloginid username loginid login 아이디 사용자id 사용자이름',
  canvasId: 'canvasuserid canvasid',
  section: 'section sections 분반 반 group groups 그룹 department team 부서 부서명 소속 학과',
} as const;

export type Field = keyof typeof headings;
export const fields = Object.keys(headings) as Field[];
export type Columns = Partial<Record<Field, number>>;

export const headingKey = (cell: string): string =>
  cell
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/\([^()]*\)|[^\p{L}\d]/gu, '');

export const isEmail = (cell: string): boolean => /^[^\s@]+@[^\s@]+$/.test(cell);

export const hasNames = ({ name, first, last }: Columns): boolean => (name ?? first ?? last) !== undefined;

/** The columns that a row names. */
export function columnsNamedBy(row: readonly string[]): Columns {
  // Without its punctuation, a row that was split at the wrong character could pass for one heading.
  const keys = row.map((cell) => (/[,;|\t]/.test(cell.replace(/\(.*\)/, '')) ? '' : headingKey(cell)));
  const columns: Columns = {};
  for (const [field, words] of Object.entries(headings)) {
    const found = words.split(' ').find((word) => keys.includes(word));
    if (found !== undefined) columns[field as Field] = keys.indexOf(found);
  }
  // In a gradebook from Canvas, "ID" is Canvas's own. The SIS columns are missing if the teacher may not see them.
  const id = keys.indexOf('id');
  const isCanvas = keys.some((key) => /^sis(user|login)id$/.test(key)) || keys.join().startsWith('student,id,section');
  if (id >= 0 && isCanvas) {
    columns.canvasId = id;
    if (columns.studentId === id) delete columns.studentId;
  }
  // Beside "Surname" or "성", "Name" or "이름" is the other half of the name.
  const { name, first, last, ...details } = columns;
  if (name !== undefined && /^(name|이름)$/.test(keys[name]!) && (first === undefined) !== (last === undefined))
    return { ...details, first: first ?? name, last: last ?? name };
  return columns;
}

/** The row of headings, if it has one for names. A title above it may look like one too, so the row that names the most columns counts. */
export function headerIn(rows: Rows): { readonly at: number; readonly columns: Columns } | undefined {
  const found = rows.slice(0, 50).flatMap((row, at) => {
    const columns = columnsNamedBy(row);
    if (!hasNames(columns) || row.some(isEmail)) return [];
    // In a list without headings, one row after another may have the role "Student".
    const { name } = columns;
    const isRole = name !== undefined && [rows[at - 1], rows[at + 1]].some((other) => other?.[name] === row[name]);
    return isRole ? [] : [{ at, columns }];
  });
  return found.sort((a, b) => Object.keys(b.columns).length - Object.keys(a.columns).length)[0];
}
