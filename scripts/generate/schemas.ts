/* `node scripts/generate/schemas.ts`: updates the JSON Schemas in public/schemas/ after the lesson format or a check has changed. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { jsonSchemas } from '../../src/course/json-schemas.ts';

mkdirSync('public/schemas', { recursive: true });
for (const [name, schema] of Object.entries(jsonSchemas()))
  writeFileSync(`public/schemas/${name}`, `${JSON.stringify(schema, null, 1)}\n`);
