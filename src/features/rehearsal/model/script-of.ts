import type { Script } from '../../../lab/index.ts';
import type { Finding, Rehearsal } from './types.ts';

/** The script of a lab up to the moment at which a finding can be seen; undefined where no trial shows it. */
export function scriptOf({ scripts }: Pick<Rehearsal, 'scripts'>, { moment }: Finding): Script | undefined {
  const script = moment && scripts[moment.trial];
  return script && { header: script.header, lines: script.lines.filter(({ at }) => at <= moment.at) };
}
