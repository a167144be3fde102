import type { Scorm } from '../../../src/embed/scorm/api.ts';

/*
 * A model of how Moodle stores and grades SCORM 1.2 activities, after `CollectData` in mod/scorm/datamodels/scorm_12.js
 * and `scorm_grade_user_attempt` in mod/scorm/locallib.php.
 */

type Values = Record<string, string>;

const vocabularies: Readonly<Record<string, RegExp>> = {
  'cmi.core.lesson_status': /^(passed|completed|failed|incomplete|browsed)$/,
  'cmi.core.exit': /^(time-out|suspend|logout|)$/,
};

export class Moodle {
  /** What the server has, by activity. */
  readonly stored: Record<string, Values> = {};
  /** Decides for each request whether it reaches the server. */
  connects = (): boolean => true;

  /** The API for one visit to an activity. */
  launch(activity: string): Scorm {
    const stored = (this.stored[activity] ??= {});
    const current: Values = { 'cmi.core.lesson_status': 'not attempted', ...stored };
    let sent = { ...current };
    const commit = (): string => {
      const changes = Object.entries(current).filter(([name, value]) => sent[name] !== value);
      // They count as sent, whether or not they arrive.
      sent = { ...current };
      if (!this.connects()) return 'false';
      Object.assign(stored, Object.fromEntries(changes));
      return 'true';
    };
    return {
      LMSInitialize: () => 'true',
      LMSGetValue: (name) => current[name] ?? '',
      LMSSetValue: (name, value) => {
        const isScore = name.startsWith('cmi.core.score.');
        const isValid = isScore
          ? Number(value) >= 0 && Number(value) <= 100
          : vocabularies[name]?.test(value) !== false;
        if (isValid) current[name] = isScore ? String(Number(value)) : value;
        return String(isValid);
      },
      LMSCommit: commit,
      LMSFinish: commit,
    };
  }

  /** The package's grade under each grading method. */
  get grades(): Record<'learningObjects' | 'highest' | 'average' | 'sum', number> {
    const activities = Object.values(this.stored);
    const scores = activities.map((values) => Number(values['cmi.core.score.raw'])).filter((score) => score > 0);
    const sum = scores.reduce((total, score) => total + score, 0);
    return {
      learningObjects: activities.filter((values) =>
        /^(completed|passed)$/.test(values['cmi.core.lesson_status'] ?? ''),
      ).length,
      highest: Math.max(0, ...scores),
      average: sum / Math.max(1, scores.length),
      sum,
    };
  }
}
