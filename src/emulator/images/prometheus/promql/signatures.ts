import type { Kind } from './tree.ts';

/* The functions of PromQL: what they take and give. */

interface Signature {
  readonly takes: readonly Kind[];
  /** The number of arguments that must be given; all when absent. */
  readonly least?: number;
  /** An instant vector when absent. */
  readonly gives?: Kind;
}

const all = (names: string, signature: Signature): [string, Signature][] =>
  names.split(' ').map((name) => [name, signature]);

export const signatures: Readonly<Record<string, Signature>> = Object.fromEntries([
  ...all('rate irate increase delta idelta changes resets deriv absent_over_time', { takes: ['range vector'] }),
  ...all('avg_over_time min_over_time max_over_time sum_over_time count_over_time last_over_time present_over_time', {
    takes: ['range vector'],
  }),
  ...all('predict_linear', { takes: ['range vector', 'scalar'] }),
  ...all('abs ceil floor sgn absent timestamp sort sort_desc', { takes: ['instant vector'] }),
  ...all('round', { takes: ['instant vector', 'scalar'], least: 1 }),
  ...all('clamp', { takes: ['instant vector', 'scalar', 'scalar'] }),
  ...all('clamp_min clamp_max', { takes: ['instant vector', 'scalar'] }),
  ...all('time', { takes: [], gives: 'scalar' }),
  ...all('scalar', { takes: ['instant vector'], gives: 'scalar' }),
  ...all('vector', { takes: ['scalar'] }),
  ...all('label_replace', { takes: ['instant vector', 'string', 'string', 'string', 'string'] }),
]);

/** Other functions of the language. */
export const unemulated =
  'acos acosh asin asinh atan atanh cos cosh day_of_month day_of_week day_of_year days_in_month deg double_exponential_smoothing end exp first_over_time histogram_avg histogram_count histogram_fraction histogram_quantile histogram_quantiles histogram_stddev histogram_stdvar histogram_sum holt_winters hour info label_join ln log10 log2 mad_over_time max_of min_of minute month pi quantile_over_time rad range sin sinh sort_by_label sort_by_label_desc sqrt start start_timestamp stddev_over_time stdvar_over_time step tan tanh ts_of_first_over_time ts_of_last_over_time ts_of_max_over_time ts_of_min_over_time year'.split(
    ' ',
  );
