import type { OwnImage, WebApp } from '../../../lab/index.ts';
import type { Text } from '../../../i18n/text.ts';

/** The part that a service plays in an application. Every application has `web` and `db`. */
export type Role = 'proxy' | 'web' | 'db' | 'cache' | 'payments';

/** An application that incidents happen to: one stack, with its files in `/root/NAME` on the manager. */
export interface App {
  /** The name of its stack. */
  readonly name: string;
  /** What people call it, as it stands in the middle of a sentence: "the shop". */
  readonly title: Text;
  /** Who uses it, in the plural: "customers". */
  readonly users: Text;
  /** The port that users connect to, on every node. */
  readonly port: number;
  /** If users connect over HTTPS: the file in its folder with the certificate authority that they and the hosts trust. */
  readonly caFile?: string;
  /** The keys of its services in the stack file. */
  readonly services: { readonly web: string; readonly db: string } & Readonly<Partial<Record<Role, string>>>;
  /** How many tasks each service usually runs, by its key. */
  readonly tasks: Readonly<Record<string, number>>;
  /** The image of its `web` service: the release that works, and the tag that the next one would have. */
  readonly image: { readonly name: string; readonly tag: string; readonly nextTag: string; readonly webApp: WebApp };
  /** Its other private images. */
  readonly images?: Readonly<Record<string, OwnImage>>;
  /** The rows of its table. Users expect the first one on the front page. */
  readonly items: readonly [string, ...string[]];
  /** What users store in it, in the plural: "orders". `image.webApp.records` is their table and their page. */
  readonly records?: Text;
  /** `stack.yml`, and the files that it names. They may contain the placeholders of `names.ts`. */
  readonly files: Readonly<Record<string, string>>;
  /** Commands that run in its folder before the first deployment. */
  readonly setup?: readonly string[];
}
