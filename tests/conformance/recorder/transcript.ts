import type { TranscriptStep } from '../../../src/bin/shared/transcript.ts';
import type { HostAddress } from './scenario.ts';

/** A step with what the real swarm answered. docs/contributing/recording.md describes the fields. */
export interface RecordedStep extends TranscriptStep {
  stdout?: string;
  stderr?: string;
  exit?: number;
  cut_short?: boolean;
  chunks?: [seconds: number, bytes: number][];
  value?: string;
  met?: boolean;
}

export interface RecordedTranscript {
  scenario: string;
  title: string;
  engine: string;
  cli: string;
  mesh?: true;
  /** False if it was recorded on a busy machine. */
  durations?: boolean;
  images?: 'real';
  nodes: HostAddress[];
  steps: RecordedStep[];
}

/** Replaces what tells only about the recording machine, or about running commands with `bash -c`. */
export const normalize = (output: string, kernelRelease: string): string =>
  output
    .replaceAll(kernelRelease, '6.1.0-21-amd64')
    .replaceAll(' (containerized)', '')
    .replace(/Linux version \S+ .*/g, 'Linux version 6.1.0-21-amd64')
    .replace(/^bash: line \d+: /gm, 'bash: ');

/** Seconds since `start`, a value of `performance.now()`, rounded to hundredths. */
export const secondsSince = (start: number): number => Math.round((performance.now() - start) / 10) / 100;
