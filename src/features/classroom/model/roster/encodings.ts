/** What spreadsheets save as plain "CSV", by the language of the computer. In browsers, `euc-kr` covers all of CP949. */
export const legacyEncodings = [
  'euc-kr',
  'windows-1252',
  'windows-1250',
  'windows-1251',
  'windows-1253',
  'windows-1254',
  'windows-1255',
  'windows-1256',
  'windows-1257',
  'windows-1258',
  'windows-874',
  'shift_jis',
  'gb18030',
  'big5',
  'macintosh',
  'utf-16le',
] as const;

export type LegacyEncoding = (typeof legacyEncodings)[number];
