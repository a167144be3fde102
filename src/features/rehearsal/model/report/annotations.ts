import type { Finding, Place, Rehearsal } from '../types.ts';
import { annotationText } from '../../../../text/escape.ts';
import type { ReportOptions } from './outline.ts';
import { selectionOf } from './selection.ts';
import { reportWords } from './words.ts';

const levels: Readonly<Record<Finding['severity'], string>> = { error: 'error', warning: 'warning', risk: 'notice' };

/**
 * Workflow commands that make GitHub Actions show findings on the lines of a pull request. GitHub keeps only the first ten
 * of each level in a step, so existing risks come last.
 */
export function annotationsOf(rehearsal: Rehearsal, { paths, all }: ReportOptions = {}): string {
  const { findings, unknowns = [] } = all ? rehearsal : { findings: selectionOf(rehearsal).shown.flat() };
  const command = (level: string, title: string, message: string, place: Place | undefined): string => {
    const location = place ? { file: paths?.get(place.file) ?? place.file, line: String(place.line) } : {};
    const properties = Object.entries({ ...location, title }).map(
      ([name, value]) => `${name}=${annotationText(value, 'property')}`,
    );
    return `::${level} ${properties.join(',')}::${annotationText(message, 'message')}\n`;
  };
  const rated = (wanted: Finding['severity']): string[] =>
    findings
      .filter(({ severity, accepted }) => severity === wanted && accepted === undefined)
      .map(({ kind, what, fix, place }) =>
        command(levels[wanted], kind, fix ? `${what.en} Fix: ${fix.summary.en}` : what.en, place),
      );
  const { outcome, text } = rehearsal.verdict;
  return [
    // Its findings are only warnings, but it fails the step.
    ...(outcome === 'unchecked' ? [command('error', 'not checked', text.en, undefined)] : []),
    ...rated('error'),
    ...rated('warning'),
    ...unknowns.map(({ what, place }) => command('notice', reportWords.en.unknowns, what.en, place)),
    ...rated('risk'),
  ].join('');
}
