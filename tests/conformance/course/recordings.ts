import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Recording } from '../recordings.ts';

export const recordingFolder = join(import.meta.dirname, 'recordings');

export const recordingPath = (script: string): string => join(recordingFolder, `${script}.json`);

export const isRecorded = (script: string): boolean => existsSync(recordingPath(script));

export const readRecording = (script: string): Recording | undefined =>
  isRecorded(script) ? (JSON.parse(readFileSync(recordingPath(script), 'utf8')) as Recording) : undefined;
