#!/usr/bin/env -S node --
/*
 * The command `swarmbox`. The package contains it compiled; a checkout runs the sources.
 *
 * Node looks for `--env-file` in all arguments up to a `--`, even in a script's own, and obeys that file's NODE_OPTIONS
 * before the script starts. So without the `--` above, a project's env file could run the project's code.
 */
import './setup/node-version.mjs';
import { existsSync } from 'node:fs';

const source = new URL('../src/bin/swarmbox.ts', import.meta.url);
await import(existsSync(source) ? source : new URL('../lib/esm/swarmbox.js', import.meta.url));
