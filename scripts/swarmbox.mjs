#!/usr/bin/env node
/* The command `swarmbox`. The package contains it compiled; a checkout runs the sources. */
import './setup/node-version.mjs';
import { existsSync } from 'node:fs';

const source = new URL('../src/bin/swarmbox.ts', import.meta.url);
await import(existsSync(source) ? source : new URL('../lib/esm/swarmbox.js', import.meta.url));
