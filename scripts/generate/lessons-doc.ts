/* `node scripts/generate/lessons-doc.ts`: updates the tables in docs/reference/lessons.md and experiments.md from the components and the YAML schemas. */
import { writeFileSync } from 'node:fs';
import { jsonSchemas } from '../../src/course/json-schemas.ts';
import { components, htmlTags, type ComponentSpec } from '../../src/course/text/components.ts';
import { withGeneratedParts } from './generated-parts.ts';
import { code, table } from './markdown.ts';
import { fieldsOf, type Schema } from './schema-fields.ts';

export const lessonsDocPath = new URL('../../docs/reference/lessons.md', import.meta.url);
export const experimentsDocPath = new URL('experiments.md', lessonsDocPath);

/** Descriptions mention tags without backticks, but Markdown would take those for HTML. */
const prose = (text: string): string => text.replace(/`[^`]*`|<[A-Z]\w*>/g, (it) => (it[0] === '<' ? code(it) : it));

function componentRow([name, spec]: [string, ComponentSpec]): string[] {
  const { required = [], optional = [], place = 'in any prose', description } = spec;
  const attributes = [...required, ...optional.map((each) => `${each}?`)];
  return [code(`<${[name, ...attributes].join(' ')}>`), prose(place), prose(description)];
}

/** @param elsewhere the fields whose own fields are in another table */
function fieldTable(schema: Schema, elsewhere: readonly string[] = []): string {
  const rows = fieldsOf(schema, elsewhere).map(({ path, isRequired, type, description, fallback }) => {
    if (description === undefined) throw new Error(`The field "${path}" needs a description in its schema.`);
    const more = isRequired
      ? ' Required.'
      : fallback === undefined || fallback === '{}'
        ? ''
        : ` Default: ${code(fallback)}.`;
    return [code(path), type, `${prose(description)}${more}`];
  });
  return table(['Field', 'Value', 'Meaning'], rows);
}

/** The first field of an action names it. */
function actionRow(schema: Schema): string[] {
  const [first, ...others] = fieldsOf(schema);
  const fields = others.map(
    ({ path, isRequired, description = '' }) => `${code(isRequired ? path : `${path}?`)}: ${description}`,
  );
  return [code(first!.path), first!.type, first!.description ?? '', fields.join('<br>')];
}

function tables(): Record<string, string> {
  const schemas = jsonSchemas() as Record<string, Schema>;
  const lesson = schemas['lesson.json']!;
  const step = lesson.properties!['steps']!.additionalProperties as Schema;
  const tests = schemas['lesson-tests.json']!.additionalProperties as Schema;
  const challenge = schemas['challenge.json']!;
  const own = Object.entries(challenge.properties!).filter(([name]) => !(name in lesson.properties!));
  const actions = schemas['common.json']!.definitions!['action']!.anyOf!.filter(({ properties }) => properties);
  const drill = schemas['common.json']!.definitions!['check']!.anyOf!.at(-1)!.properties!['drill']!;
  return {
    drill: fieldTable(drill, ['before', 'events[].title']),
    course: fieldTable(schemas['course.json']!, ['hosts', 'images']),
    image: fieldTable(lesson.properties!['images']!.additionalProperties as Schema, ['answers']),
    components: table(['Tag', 'Where', 'Meaning'], Object.entries(components).map(componentRow)),
    html: `These HTML tags work too, without attributes: ${htmlTags.map((tag) => code(`<${tag}>`)).join(', ')}.`,
    lesson: fieldTable(lesson, ['images', 'steps', 'experiments', 'removed']),
    removed: fieldTable(lesson.properties!['removed']!.additionalProperties as Schema, ['title']),
    step: fieldTable(step, ['outputs']),
    output: fieldTable(step.properties!['outputs']!.additionalProperties as Schema),
    actions: table(['Action', 'Value', 'Meaning', 'Other fields'], actions.map(actionRow)),
    tests: fieldTable(tests, ['nearMisses[].message']),
    challenge: fieldTable({ ...challenge, properties: Object.fromEntries(own) }),
    'challenge-tests': fieldTable(schemas['challenge-tests.json']!, ['symptoms', 'healthy', 'nearMisses']),
  };
}

export const lessonsDoc = (): Promise<string> => withGeneratedParts(lessonsDocPath, tables());

export function experimentsDoc(): Promise<string> {
  const experiment = (jsonSchemas()['lesson.json'] as Schema).properties!['experiments']!
    .additionalProperties as Schema;
  const results = (experiment.properties!['results']!.additionalProperties as Schema).anyOf!;
  return withGeneratedParts(experimentsDocPath, {
    experiment: fieldTable(experiment, ['choices', 'hosts', 'events', 'results', 'expects']).replaceAll(
      '(#',
      '(lessons.md#',
    ),
    results: table(['Field', 'Value', 'Meaning', 'Other fields'], results.map(actionRow)),
  });
}

if (import.meta.main) {
  writeFileSync(lessonsDocPath, await lessonsDoc());
  writeFileSync(experimentsDocPath, await experimentsDoc());
}
