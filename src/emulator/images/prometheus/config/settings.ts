import { dnsDiscovery, staticDiscovery, type Discovery } from '../discovery/discovery.ts';
import { swarmDiscovery } from '../discovery/swarm.ts';
import type { Labels } from '../promql/values.ts';
import { relabelRuleOf, type RelabelRule } from '../relabel.ts';
import { decodeFile, SettingsError, type ValueOf } from './decode.ts';
import { configFile, type scrapeConfig } from './schema.ts';

/* Reads prometheus.yml ("Configuration" in the documentation of Prometheus). */

/** Seconds. */
interface Timing {
  readonly interval: number;
  readonly timeout: number;
}

export interface Job extends Timing {
  readonly name: string;
  readonly scheme: string;
  readonly path: string;
  readonly params: Readonly<Record<string, readonly string[]>>;
  readonly honorLabels: boolean;
  readonly discoveries: readonly Discovery[];
  readonly targetRelabeling: readonly RelabelRule[];
  readonly metricRelabeling: readonly RelabelRule[];
}

export interface Settings {
  readonly jobs: readonly Job[];
  /** Seconds between two evaluations of the rules. */
  readonly evaluation: number;
  readonly ruleFiles: readonly string[];
  readonly externalLabels: Labels;
  /** Where alerts are sent. */
  readonly alertmanagers: readonly Discovery[];
  /** The settings that have no effect here. */
  readonly notEmulated: readonly string[];
}

/** A duration of 0 stands for the default. Undefined if the timeout is longer than the interval. */
function timingOf(config: { scrape_interval?: number; scrape_timeout?: number }, defaults: Timing): Timing | undefined {
  const interval = config.scrape_interval || defaults.interval;
  const timeout = config.scrape_timeout || Math.min(interval, defaults.timeout);
  return timeout > interval ? undefined : { interval, timeout };
}

function jobOf(config: ValueOf<typeof scrapeConfig>, defaults: Timing): Job {
  const { job_name: name = '' } = config;
  if (name === '') throw new SettingsError('job_name is empty');
  const timing = timingOf(config, defaults);
  if (!timing)
    throw new SettingsError(
      `scrape timeout greater than scrape interval for scrape config with job name ${JSON.stringify(name)}`,
    );
  const targetRelabeling = (config.relabel_configs ?? []).map(relabelRuleOf);
  // With relabeling, a target may be anything, such as a URL for an exporter to probe.
  const fixed = targetRelabeling.length > 0 ? [] : (config.static_configs ?? []).flatMap(({ targets = [] }) => targets);
  const invalid = fixed.find((target) => target.includes('/'));
  if (invalid !== undefined) throw new SettingsError(`${JSON.stringify(invalid)} is not a valid hostname`);
  return {
    name,
    ...timing,
    scheme: config.scheme ?? 'http',
    path: config.metrics_path ?? '/metrics',
    params: config.params ?? {},
    honorLabels: config.honor_labels ?? false,
    discoveries: [
      ...(config.static_configs ?? []).map(staticDiscovery),
      ...(config.dns_sd_configs ?? []).map(dnsDiscovery),
      ...(config.dockerswarm_sd_configs ?? []).map(swarmDiscovery),
    ],
    targetRelabeling,
    metricRelabeling: (config.metric_relabel_configs ?? []).map(relabelRuleOf),
  };
}

/** Reads prometheus.yml. Throws SettingsError. */
export function readSettings(content: string): Settings {
  const { value = {}, notEmulated } = decodeFile(configFile, content);
  const { global = {}, rule_files: ruleFiles = [], scrape_configs: configs = [] } = value;
  const defaults = timingOf(global, { interval: 60, timeout: 10 });
  if (!defaults) throw new SettingsError('global scrape timeout greater than scrape interval');
  const jobs = configs.map((config) => jobOf(config, defaults));
  const twice = jobs.find(({ name }, i) => jobs.findIndex((job) => job.name === name) < i);
  if (twice) throw new SettingsError(`found multiple scrape configs with job name ${JSON.stringify(twice.name)}`);
  const managers = value.alerting?.alertmanagers ?? [];
  const usesHttps = [...jobs, ...managers].some(({ scheme }) => scheme === 'https');
  const usesOldApi = managers.some(({ api_version: version = 'v2' }) => version !== 'v2');
  return {
    jobs,
    evaluation: global.evaluation_interval || 60,
    ruleFiles,
    externalLabels: global.external_labels ?? {},
    alertmanagers: managers.flatMap(({ static_configs: fixed = [], dns_sd_configs: named = [] }) => [
      ...fixed.map(staticDiscovery),
      ...named.map(dnsDiscovery),
    ]),
    notEmulated: [...notEmulated, ...(usesHttps ? ['scheme: https'] : []), ...(usesOldApi ? ['api_version'] : [])],
  };
}
