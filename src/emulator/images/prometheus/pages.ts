import { stateOf, type Monitor } from './api.ts';
import { evaluate } from './promql/evaluate.ts';
import { parse } from './promql/parse.ts';
import { QueryError } from './promql/tokens.ts';
import { numberText, seriesText } from './promql/values.ts';

/* The pages of Prometheus, as plain tables. */

const html = (text: string): string =>
  text.replace(/[&<>"]/g, (c) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[c] ?? '&quot;');

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string => {
  const row = (cells: readonly string[], tag: string): string =>
    `<tr>${cells.map((cell) => `<${tag}>${html(cell)}</${tag}>`).join('')}</tr>\n`;
  return `<table>\n${row(head, 'th')}${rows.map((cells) => row(cells, 'td')).join('')}</table>\n`;
};

function answerTo({ storage, now }: Monitor, expression: string): string {
  if (expression === '') return '';
  try {
    const value = evaluate(parse(expression), storage, now);
    if (value.is === 'scalar') return `<p>${numberText(value.value)}</p>\n`;
    const samples = value.is === 'vector' ? value.samples : [];
    return samples.length === 0
      ? '<p>Empty query result</p>\n'
      : table(
          ['Series', 'Value'],
          samples.map(({ labels, value: number }) => [seriesText(labels), numberText(number)]),
        );
  } catch (error) {
    if (error instanceof QueryError) return `<p>${html(error.message)}</p>\n`;
    throw error;
  }
}

const contents: Readonly<Record<string, (monitor: Monitor, query: URLSearchParams) => string>> = {
  query: (monitor, query) => {
    const expression = query.get('g0.expr') ?? '';
    return `<form><input name="g0.expr" aria-label="Expression" value="${html(expression)}"> <button>Execute</button></form>\n${answerTo(monitor, expression)}`;
  },
  targets: ({ pools }) =>
    table(
      ['Job', 'Endpoint', 'State', 'Error'],
      pools
        .flatMap(({ targets }) => targets)
        .map(({ job, url, health, error }) => [job.name, url, health.toUpperCase(), error]),
    ),
  alerts: ({ rules }) =>
    table(
      ['Alert', 'State', 'Expression'],
      rules
        .filter(({ rule }) => rule.kind === 'alerting')
        .map((living) => [living.rule.name, stateOf(living), living.rule.expression]),
    ),
};

/** A page by its path; undefined if there is none. */
export function pageOf(monitor: Monitor, path: string, query: URLSearchParams): string | undefined {
  const name = path === 'graph' ? 'query' : path;
  const content = Object.hasOwn(contents, name) ? contents[name] : undefined;
  if (!content) return undefined;
  const links = Object.keys(contents).map((each) => `<a href="/${each}">${each}</a>`);
  return `<!DOCTYPE html>
<html lang="en">
<head><title>Prometheus Time Series Collection and Processing Server</title></head>
<body>
<h1>Prometheus</h1>
<p>${links.join(' ')}</p>
${content(monitor, query)}</body>
</html>
`;
}
