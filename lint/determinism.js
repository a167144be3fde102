import globals from 'globals';

/** Globals of browsers and Node whose results depend on their arguments only. */
const deterministic = [
  'TextEncoder',
  'TextDecoder',
  'URL',
  'URLSearchParams',
  'atob',
  'btoa',
  'structuredClone',
  'globalThis',
];

/** Built-ins whose results depend on time, the machine's language or the garbage collector, or that work asynchronously. */
const nondeterministic = [
  'Date',
  'Intl',
  'Promise',
  'WeakRef',
  'FinalizationRegistry',
  'Atomics',
  'SharedArrayBuffer',
  'eval',
];

/** Math functions whose exact result the language defines; the others may differ between engines. */
const exact = 'abs|ceil|floor|max|min|round|trunc|sign|imul|clz32|fround';

const platform = new Set([
  ...Object.keys(globals.browser),
  ...Object.keys(globals.worker),
  ...Object.keys(globals.node),
  'FileSystem',
]);
for (const name of Object.keys(globals.builtin)) platform.delete(name);
for (const name of deterministic) platform.delete(name);

/** Globals that the emulator and the lessons may not use. */
export const bannedGlobals = [...platform, ...nondeterministic].map((name) => ({
  name,
  message: 'Here, time, random values, waiting and input come only from src/emulator/sim and the kernel calls.',
}));

const why = 'Its result is not the same on every machine and in every run; see "Virtual time" in docs/design.md.';

const useCoroutines = 'Programs are coroutines: use function* and yield*.';

/** Selectors of syntax that the emulator and the lessons may not use, with the reason. */
const bannedSyntax = {
  [`MemberExpression[object.name="Math"]:not([property.name=/^(${exact})$/])`]: why,
  'MemberExpression[property.name=/^(localeCompare|toLocale[A-Z]\\w*)$/]': why,
  'MemberExpression[object.name="Error"][property.name=/^(captureStackTrace|stackTraceLimit)$/]': why,
  // The rule has no type information, and `stack` is also a Swarm term, so it recognizes errors by their names.
  'MemberExpression[property.name="stack"][object.name=/^(e|err|cause)$|[eE]rror$/]': why,
  'MemberExpression[property.name="stack"][object.type=/^(NewExpression|TSAsExpression)$/]': why,
  'TSTypeReference[typeName.name=/^(Date|Promise|WeakRef)$/]': why,
  ':function[async=true], AwaitExpression, ForOfStatement[await=true]': useCoroutines,
  'ImportExpression:not(ArrowFunctionExpression > ImportExpression)':
    'Pass a lazy import to load() as () => import(…).',
};

/** @type {import('eslint').Rule.RuleModule} */
export const determinismRule = {
  meta: { type: 'problem', schema: [] },
  create: (context) =>
    Object.fromEntries(
      Object.entries(bannedSyntax).map(([selector, message]) => [
        selector,
        (/** @type {any} */ node) => context.report({ node, message }),
      ]),
    ),
};
