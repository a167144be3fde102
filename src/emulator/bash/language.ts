/*
 * The part of the shell that parses and runs commands. It is loaded for the first command, so that the prompt appears
 * sooner.
 */

import './builtins/index.ts';

export { parse } from 'unbash';
export { runText } from './builtins/control.ts';
export { complete } from './complete.ts';
export { expandHistory } from './editor/events.ts';
export { evaluate } from './evaluate.ts';
export { runInput, runScript } from './script.ts';
export { awaitedWord, endOfFile, malformed } from './syntax.ts';
