/* For tools that cannot read Astro files, such as the linter and tsc. */
declare module '*.astro' {
  import type { AstroComponentFactory } from 'astro/runtime/server/index.js';
  const component: AstroComponentFactory;
  export default component;
}

/** The list of completions; Monaco's package has no types for it. */
declare module 'monaco-editor/editor/contrib/suggest/browser/suggestController';

/** Monaco's grammars, which have no types either. */
declare module 'monaco-editor/languages/definitions/*' {
  import type { languages } from 'monaco-editor/editor';
  export const conf: languages.LanguageConfiguration;
  export const language: languages.IMonarchLanguage;
}

/** The commands and flags of the emulated `docker`: see scripts/generate/emulated.ts. */
declare module 'virtual:emulated' {
  export interface CommandRow {
    /** `docker service create` */
    readonly path: string;
    /** Other names of the command: `docker ps` for `docker container ls`. */
    readonly also: readonly string[];
    /** The first line of its help, in Docker's words. */
    readonly about: string;
    readonly flags: readonly string[];
    /** Flags that are accepted without effect, and flags that are refused. */
    readonly idle: readonly string[];
    readonly refused: readonly string[];
    readonly emulated: boolean;
  }

  export interface Family {
    readonly name: string;
    readonly rows: readonly CommandRow[];
  }

  export interface StepCoverage {
    readonly id: string;
    /** `unchecked`: the recorder cannot run the step. `pending`: it has not been recorded yet. */
    readonly status: 'checked' | 'partly' | 'unchecked' | 'pending';
    /** Why the step was not checked, or only in part. */
    readonly reasons: readonly Readonly<Record<'ko' | 'en', string>>[];
  }

  /** Which steps of a lesson or challenge were checked on a real swarm. */
  export interface LessonCoverage {
    readonly id: string;
    readonly steps: readonly StepCoverage[];
  }

  export const families: readonly Family[];
  /** A lesson that is missing here has not been recorded yet. */
  export const coverage: readonly LessonCoverage[];
  /** Percent of the recorded commands that get the same answer. */
  export const score: number;
  /** The entries of a `Vocabulary`. */
  export const vocabulary: readonly (readonly [
    string,
    { readonly name: string; readonly flags: readonly Readonly<Record<'name' | 'short' | 'usual', string>>[] },
  ])[];
}
