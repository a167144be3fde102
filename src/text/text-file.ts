/** With fewer letters than this, an encoding cannot be recognized: most bytes are valid in several. */
const FEW = 4;

/** Frequent letters of a language, to distinguish encodings in which the same bytes are all letters. */
const common = {
  'EUC-KR': /[이다는을를의에가은로고하한지기도서사인나어아정자시수리그대일름값설파]/g,
  GBK: /[的一是不了在人有我他这中大来上国个到说们为子和你地出道也时年得就那要下以生会自着过家学对可里后名称配置务器数据文件]/g,
} as const;

/** The likely encoding of a text that is not UTF-8. */
function legacyName(bytes: Uint8Array): string {
  const high = bytes.filter((byte) => byte > 0x7f);
  const share = (from: number, to: number): number =>
    high.filter((byte) => byte >= from && byte <= to).length / high.length;
  const letters = (label: string, pattern: RegExp): number =>
    new TextDecoder(label).decode(bytes).match(pattern)?.length ?? 0;
  // In this encoding, lower-case Cyrillic letters are the last 32 bytes. Japanese text begins its characters with bytes
  // that other encodings hardly use.
  if (high.length >= FEW && share(0xe0, 0xff) > 0.7 && letters('windows-1251', /[а-яА-Я]{2}/g) > 1)
    return 'Windows-1251';
  if (letters('shift_jis', /[ぁ-んァ-ヶ\u4e00-\u9fff]/g) >= FEW && share(0x81, 0x9f) > 0.3) return 'Shift JIS';
  const [korean, chinese] = [letters('euc-kr', /[가-힣]/g), letters('gbk', /[\u4e00-\u9fff]/g)];
  if (Math.max(korean, chinese) < FEW || 2 * Math.max(korean, chinese) < 0.8 * high.length) return 'Windows-1252';
  return korean < 0.6 * chinese || letters('gbk', common.GBK) > letters('euc-kr', common['EUC-KR']) ? 'GBK' : 'EUC-KR';
}

/** A file has another encoding than UTF-8. */
export class EncodingError extends Error {
  /** The likely encoding; undefined where the file is no text. */
  readonly encoding: string | undefined;

  constructor(encoding: string | undefined) {
    super(encoding === undefined ? 'This file is not text.' : `This file is saved in ${encoding}. Save it as UTF-8.`);
    this.encoding = encoding;
  }
}

/** The encoding that a file's byte-order mark names, if it has one. */
export function markedEncoding([first, second, third]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : undefined;
}

/**
 * The encoding of a Unicode text, with or without a mark: in UTF-16, every second byte of most letters is null. Only the
 * start counts, because the two kinds of bytes change places after one that was lost.
 */
export function unicodeEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const start = bytes.subarray(0, 2000);
  const nullsAt = (parity: number): number => start.filter((byte, i) => byte === 0 && i % 2 === parity).length;
  const [even, odd] = [nullsAt(0), nullsAt(1)];
  const isWide = Math.max(even, odd) > 2 * Math.min(even, odd) && (even + odd) * 4 > start.length;
  return markedEncoding(bytes) ?? (!isWide ? 'utf-8' : odd > even ? 'utf-16le' : 'utf-16be');
}

/** UTF-8, or UTF-16 with a byte-order mark, which is left out; undefined for anything else. */
export function decodeText(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder(markedEncoding(bytes), { fatal: true }).decode(bytes);
    return text.includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
}

/**
 * The text of a file: UTF-8, or UTF-16 with a byte-order mark, as Windows saves it. Throws EncodingError for another encoding, with
 * a message that names it.
 */
export function textOfFile(bytes: Uint8Array): string {
  const encoding = unicodeEncoding(bytes);
  if (encoding !== 'utf-8' && markedEncoding(bytes)) return new TextDecoder(encoding).decode(bytes);
  if (bytes.includes(0)) throw new EncodingError(encoding === 'utf-8' ? undefined : 'UTF-16 without a byte-order mark');
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw new EncodingError(legacyName(bytes));
  }
}
