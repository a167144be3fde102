import { boolean, duration, integer, listOf, mapOf, string, struct } from './decode.ts';

/*
 * Every key of prometheus.yml and of rule files, as of Prometheus 3.14. The last argument of `struct` lists the keys
 * that are not emulated.
 */

const strings = listOf(string);
const labels = mapOf(string, 'model.LabelSet');

const httpClientKeys = `authorization basic_auth bearer_token bearer_token_file enable_http2 follow_redirects http_headers
  no_proxy oauth2 proxy_connect_header proxy_from_environment proxy_url tls_config`;

/** Keys that a job may set for itself, and `global` for all jobs. */
const scrapeKeys = `always_scrape_classic_histograms body_size_limit convert_classic_histograms_to_nhcb extra_scrape_metrics
  keep_dropped_targets label_limit label_name_length_limit label_value_length_limit metric_name_escaping_scheme
  metric_name_validation_scheme sample_limit scrape_failure_log_file scrape_native_histograms scrape_protocols target_limit`;

const otherDiscoveries = `aws azure consul digitalocean docker ec2 ecs elasticache eureka file gce hetzner http ionos
  kubernetes kuma lightsail linode marathon msk nerve nomad oci openstack outscale ovhcloud puppetdb rds scaleway serverset
  stackit triton uyuni vultr`.replace(/\w+/g, '$&_sd_configs');

export const staticConfig = struct(
  'struct { Targets []string "yaml:\\"targets\\""; Labels model.LabelSet "yaml:\\"labels\\"" }',
  { targets: strings, labels },
);

export const dnsConfig = struct('dns.plain', {
  names: strings,
  type: string,
  port: integer,
  refresh_interval: duration,
});

export const swarmConfig = struct(
  'moby.plain',
  {
    host: string,
    role: string,
    port: integer,
    filters: listOf(struct('moby.Filter', { name: string, values: strings })),
    refresh_interval: duration,
  },
  httpClientKeys,
);

export const relabelConfig = struct('relabel.plain', {
  source_labels: listOf(string, 'model.LabelNames'),
  separator: string,
  regex: string,
  modulus: integer,
  target_label: string,
  replacement: string,
  action: string,
});

export const scrapeConfig = struct(
  'config.ScrapeConfig',
  {
    job_name: string,
    scrape_interval: duration,
    scrape_timeout: duration,
    metrics_path: string,
    scheme: string,
    params: mapOf(strings, 'url.Values'),
    honor_labels: boolean,
    static_configs: listOf(staticConfig, '[]*targetgroup.Group'),
    dns_sd_configs: listOf(dnsConfig, '[]*dns.SDConfig'),
    dockerswarm_sd_configs: listOf(swarmConfig, '[]*moby.DockerSwarmSDConfig'),
    relabel_configs: listOf(relabelConfig, '[]*relabel.Config'),
    metric_relabel_configs: listOf(relabelConfig, '[]*relabel.Config'),
  },
  `${scrapeKeys} ${httpClientKeys} ${otherDiscoveries} enable_compression fallback_scrape_protocol honor_timestamps
  native_histogram_bucket_limit native_histogram_min_bucket_factor scrape_classic_histograms track_timestamps_staleness`,
);

const alertmanagerConfig = struct(
  'config.plain',
  {
    scheme: string,
    api_version: string,
    static_configs: listOf(staticConfig, '[]*targetgroup.Group'),
    dns_sd_configs: listOf(dnsConfig, '[]*dns.SDConfig'),
  },
  `${httpClientKeys} ${otherDiscoveries} alert_relabel_configs dockerswarm_sd_configs path_prefix relabel_configs sigv4
  timeout`,
);

export const configFile = struct(
  'config.plain',
  {
    global: struct(
      'config.plain',
      { scrape_interval: duration, scrape_timeout: duration, evaluation_interval: duration, external_labels: labels },
      `${scrapeKeys} query_log_file rule_query_offset`,
    ),
    rule_files: strings,
    scrape_configs: listOf(scrapeConfig, '[]*config.ScrapeConfig'),
    alerting: struct(
      'config.plain',
      { alertmanagers: listOf(alertmanagerConfig, 'config.AlertmanagerConfigs') },
      'alert_relabel_configs',
    ),
  },
  'otlp remote_read remote_write runtime scrape_config_files storage tracing',
);

const texts = mapOf(string, 'map[string]string');

export const ruleConfig = struct(
  'rulefmt.Rule',
  { alert: string, record: string, expr: string, for: duration, labels: texts, annotations: texts },
  'keep_firing_for',
);

export const ruleFile = struct('rulefmt.RuleGroups', {
  groups: listOf(
    struct(
      'rulefmt.RuleGroup',
      { name: string, interval: duration, labels: texts, rules: listOf(ruleConfig) },
      'limit query_offset',
    ),
  ),
});
