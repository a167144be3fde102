import type { Text } from '../../../../i18n/text.ts';
import type { App } from '../app.ts';

/** An application in which users also store something. It can't be told to do without one of its dependencies. */
export function withRecords(app: App, records: Text): App {
  const { image, files } = app;
  const table = records.en;
  const requires = ['DB_HOST', 'SESSION_DIR', 'CACHE_HOST', 'PAYMENTS_URL'].filter((name) =>
    files['stack.yml']?.includes(`${name}:`),
  );
  return {
    ...app,
    records,
    image: { ...image, webApp: { ...image.webApp, records: table, requires } },
    files: { ...files, 'schema.sql': `${files['schema.sql']}CREATE TABLE ${table} (reference text);\n` },
  };
}
