import type { Plain } from '../../../lab/script/guards.ts';
import {
  anything,
  fieldsIn,
  list,
  refuseOthers,
  text,
  whole,
  type Mistake,
  type Schema,
} from '../../../lab/script/schema.ts';
import type { Text } from '../../../i18n/text.ts';

export { quoted } from '../../../lab/script/schema.ts';

/** Collects the mistakes of an exercise, each with its place, such as `steps[0].checks[1]: …`. */
export class Reader {
  readonly #found: Mistake[] = [];

  get found(): readonly Mistake[] {
    return this.#found;
  }

  get mistakes(): string[] {
    return this.#found.map(({ place, what }) => `${place || 'exercise'}: ${what}`);
  }

  mistake(place: string, what: string): undefined {
    this.#found.push({ place, what });
    return undefined;
  }

  /** A value as its schema reads it; undefined where it has a mistake. */
  read<T>(place: string, value: unknown, schema: Schema<T>): T | undefined {
    const before = this.#found.length;
    const found = schema(value, place, this.#found);
    return this.#found.length > before ? undefined : found;
  }

  /** An object that has no other fields than these. */
  object(place: string, value: unknown, fields: readonly string[]): Plain {
    const given = fieldsIn(value, place, this.#found);
    refuseOthers(given, fields, place, this.#found);
    return given;
  }

  /** Reads a list; returns an empty one if the field is missing. */
  list(place: string, value: unknown, most: number): readonly unknown[] {
    return value === undefined ? [] : (this.read(place, value, list(anything, most)) ?? []);
  }

  string(place: string, value: unknown, most = 4_000): string {
    return this.read(place, value, text(most)) ?? '';
  }

  /** Reads a whole number in a range; undefined where it is invalid. */
  whole(place: string, value: unknown, low: number, high: number): number | undefined {
    return this.read(place, value, whole(low, high));
  }

  /** Reads a text for readers: one for all languages, or `{ "ko": …, "en": … }`. */
  text(place: string, value: unknown): Text {
    if (typeof value !== 'object' || value === null) {
      const all = this.string(place, value);
      return { ko: all, en: all };
    }
    const each = this.object(place, value, ['ko', 'en']);
    const given = each['en'] ?? each['ko'];
    return {
      ko: this.string(`${place}.ko`, each['ko'] ?? given),
      en: this.string(`${place}.en`, each['en'] ?? given),
    };
  }
}
