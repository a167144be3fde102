import { emulatorVersion } from '../../lab/script/header.ts';
import type { LabPort } from '../../lab/index.ts';
import { SharingError, type SharedLab } from '../../sharing/index.ts';
import { eventLimit, pulse, silenceLimit } from './limits.ts';
import { fingerprintOf } from './same-work.ts';

/** The result for a lab that couldn't be judged. `failed` isn't a mark: it means "try again". */
export interface Unjudged {
  readonly verdict: 'damaged' | 'tooLarge' | 'failed';
  /** For `failed`: what went wrong, in English, for logs. */
  readonly error?: string;
}

/** Where a lab came from. */
export interface Provenance {
  /** The version of the emulator that recorded the lab, if it isn't the grader's. It comes from the hand-in. */
  readonly emulator?: string;
  /** See `fingerprintOf`. */
  readonly fingerprint?: string;
}

export const failure = (error: unknown): Unjudged => ({
  verdict: 'failed',
  error: error instanceof Error ? error.message : String(error),
});

/**
 * Reads a handed-in lab and has it judged within the limits. Never rejects.
 *
 * @param read throws `SharingError` for a lab that can't be read
 * @param judge gets a port to replay the lab on, as often as it needs
 * @param openLab starts a lab that nobody else uses; in a page, in a worker
 */
export async function gradeLab<Grade>(
  read: () => SharedLab | Promise<SharedLab>,
  judge: (lab: SharedLab, port: LabPort) => Promise<Grade>,
  openLab: () => LabPort,
): Promise<(Grade | Unjudged) & Provenance> {
  let lab: SharedLab;
  try {
    lab = await read();
  } catch (error) {
    return { verdict: error instanceof SharingError && error.fault === 'large' ? 'tooLarge' : 'damaged' };
  }
  const { header, lines } = lab.script;
  const fingerprint = fingerprintOf(lines);
  return {
    ...(await withinLimits((port) => judge(lab, port), openLab).catch(failure)),
    ...(fingerprint !== undefined && { fingerprint }),
    ...(header.emulator !== emulatorVersion && { emulator: header.emulator.slice(0, 20) }),
  };
}

async function withinLimits<T>(work: (port: LabPort) => Promise<T>, openLab: () => LabPort): Promise<T | Unjudged> {
  const port = openLab();
  let timer: ReturnType<typeof setTimeout> | undefined;
  // A lab says nothing by itself during a probe.
  const asking = setInterval(() => port.post({ type: 'clock.get' }), pulse);
  const exceeded = new Promise<Unjudged>((resolve) => {
    const waitAgain = (): void => {
      clearTimeout(timer);
      timer = setTimeout(resolve, silenceLimit, failure('The replay has stalled.'));
    };
    waitAgain();
    port.listen((message) => {
      if (message.type !== 'clock') return;
      if (message.events > eventLimit) resolve({ verdict: 'tooLarge' });
      else if (!message.download) waitAgain();
    });
  });
  try {
    return await Promise.race([work(port), exceeded]);
  } finally {
    port.close();
    clearInterval(asking);
    clearTimeout(timer);
  }
}
