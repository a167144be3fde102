/*
 * Runs before `npm start` and others: installs packages that are missing or differ from package-lock.json, as in a new
 * clone or after `git pull`.
 */
import './node-version.mjs';
import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const read = (file) => JSON.parse(readFileSync(file, 'utf8'));

/** The version of the package in a folder; undefined where there is none. */
function versionIn(folder) {
  try {
    return read(`${folder}/package.json`).version;
  } catch {
    return undefined;
  }
}

/** Whether an optional package, such as a bundler, is made for this machine. */
const isForThisMachine = ({ os, cpu, libc }) =>
  [os].flat().includes(process.platform) && [cpu].flat().includes(process.arch) && libc === undefined;

const isCurrent = ([folder, entry]) => {
  if (!folder.startsWith('node_modules/')) return true;
  const version = versionIn(folder);
  return version === undefined ? entry.optional && !isForThisMachine(entry) : version === entry.version;
};

if (!Object.entries(read('package-lock.json').packages).every(isCurrent)) {
  console.error('Getting the packages that package-lock.json names: this takes a minute or two.');
  // Unlike `npm ci`, `npm install` keeps the present packages if the network fails.
  const kinds = '--include=dev --include=optional';
  execSync(`npm install --no-save --no-audit --no-fund --loglevel=error ${kinds}`, { stdio: ['ignore', 2, 2] });
}
