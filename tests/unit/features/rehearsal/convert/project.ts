import { parse } from 'yaml';
import { compare } from '../../../../../src/features/rehearsal/model/convert/compare/index.ts';
import {
  convert,
  folderOf,
  type Content,
  type Conversion,
  type Options,
} from '../../../../../src/features/rehearsal/model/convert/index.ts';

type Fields = Record<string, unknown>;

interface StackFile {
  readonly services: Record<string, Fields & { deploy: Fields }>;
  readonly volumes?: Fields;
}

/** Converts a project called `shop`. A text is its compose.yaml. */
export function converted(project: string | Record<string, Content>, given: Options = {}) {
  const folder = folderOf('shop', typeof project === 'string' ? { 'compose.yaml': project } : project);
  const options = { registry: 'ghcr.io/team', ...given };
  const result = convert(folder, options);
  if (!result.ok) throw new Error(result.message.en);
  const file = (name: string): string =>
    Buffer.from(result.files.find(({ path }) => path === name)!.content).toString();
  return {
    ...result,
    file,
    stack: parse(file('stack.yml'), { version: '1.1' }) as StackFile,
    kinds: result.changes.map(({ kind }) => kind),
    /** All that may be committed or shown. */
    published: [
      JSON.stringify(result.changes),
      ...result.files.flatMap(({ path, isPrivate }) => (isPrivate ? [] : file(path))),
    ].join('\n'),
    compare: (edit: (conversion: Conversion) => Conversion = (same) => same) => compare(folder, options, edit(result)),
    compareEdited: (stack: string) => compare(folder, options, result, { stack }),
  };
}

/** An app with most of what makes a move go wrong. */
export const shop = {
  'compose.yaml': `# The shop
x-app: &app
  build: { context: ., target: app, args: { MODE: live } }
  env_file: .env
  user: app
services:
  web:
    <<: *app
    command: serve --workers \${WORKERS:-2} # one for each core
    ports: ['\${PORT:-8080}:8000']
    healthcheck: { test: curl -f localhost:8000/up, interval: 5m }
    depends_on:
      migrate: { condition: service_completed_successfully }
    networks: [default, back]
  migrate:
    <<: *app
    command: migrate
    depends_on:
      db: { condition: service_started }
    networks: [back]
  db:
    image: postgres
    container_name: shop-database
    environment:
      POSTGRES_PASSWORD: tr0ub4dor-3
    ports: ['\${FORWARD:-127.0.0.1:5432}:5432']
    volumes: ['data:/var/lib/postgresql']
    networks: [back]
  proxy:
    image: nginx:1.27
    volumes:
      - ./proxy/nginx.conf:/etc/nginx/nginx.conf:ro
      - ./proxy/site.key:/etc/nginx/site.key:ro
  debug:
    image: alpine
    profiles: [debug]
networks: { back: }
volumes: { data: }
`,
  'compose.override.yaml': 'services: { proxy: { ports: ["80:80"] } }',
  'compose.prod.yaml': 'services: {}',
  '.env': 'export GREETING="Hello, world"\nDATABASE_URL=postgres://shop:tr0ub4dor-3@shop-database/shop\nWORKERS=4\n',
  'proxy/nginx.conf': 'events {}\n',
  'proxy/site.key': 'the key of the site\n',
};

export const shopChoices = { 'database-ports': 'unpublished' };
