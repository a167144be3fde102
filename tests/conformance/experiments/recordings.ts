import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Recording } from '../recordings.ts';

export const recordingFolder = join(import.meta.dirname, 'recordings');

export const recordingPath = (trial: string): string => join(recordingFolder, `${trial}.json`);

export const readRecording = (trial: string): Recording | undefined =>
  existsSync(recordingPath(trial)) ? (JSON.parse(readFileSync(recordingPath(trial), 'utf8')) as Recording) : undefined;
