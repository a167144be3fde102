/** Something to practice. */
export interface Task {
  readonly kind: 'step' | 'question' | 'challenge' | 'incident';
  /** That of its lesson, question or challenge. */
  readonly id: string;
  readonly minutes: number;
  /** Whether the learner has done it today. It keeps its place, so that finishing one task doesn't bring another. */
  readonly isDone: boolean;
}

const minutesPerDay = 10;
const questionsPerDay = 3;
/** A challenge goes before a second step once in this many days, so that a backlog doesn't make all days alike. */
const challengeInterval = 3;

/**
 * Mixes a day's tasks. An incident only fills time that is left, so a page that knows of none plans the same steps and
 * questions.
 *
 * @param candidates of each kind, the most urgent first
 * @param day as `dayNumber` counts it
 */
export function planDay(candidates: readonly Task[], day: number): Task[] {
  const all = (kind: Task['kind']): Task[] => candidates.filter((task) => task.kind === kind);
  const [steps, challenges, [incident]] = [all('step'), all('challenge'), all('incident')];
  const questions = all('question').slice(0, questionsPerDay);
  const challenge = challenges.find(({ isDone }) => isDone) ?? challenges[day % challenges.length];
  const turns = Array.from({ length: Math.max(steps.length, questions.length) }, (_, i) => [steps[i], questions[i]]);
  const wishes = [
    turns[0],
    day % challengeInterval === 0 ? challenge : undefined,
    ...turns.slice(1),
    day % 2 === 0 ? [challenge, incident] : [incident, challenge],
  ].flat();
  const plan: Task[] = [];
  for (const task of new Set(wishes)) if (task && minutesOf([...plan, task]) <= minutesPerDay) plan.push(task);
  return plan;
}

export const minutesOf = (tasks: readonly Task[]): number => tasks.reduce((sum, { minutes }) => sum + minutes, 0);
