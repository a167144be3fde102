import type { stepWords } from '../../words/steps.ts';

/** Bash for steps.sh. `said` gives a message as one word, in which `{name}` has become the shell's `$name`. */
export type Part = (said: (key: keyof typeof stepWords) => string) => string;
