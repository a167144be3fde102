import { boolean, decodeFile, duration, listOf, SettingsError, string, struct } from '../config/decode.ts';

/* Reads alertmanager.yml. The keys and messages are those of `config/config.go` in Alertmanager 0.35. */

const otherIntegrations =
  `discord email incidentio jira mattermost msteams msteamsv2 opsgenie pagerduty pushover rocketchat
  slack sns telegram victorops webex wechat`.replace(/\w+/g, '$&_configs');

const webhookConfig = struct(
  'config.plain',
  { url: string, send_resolved: boolean },
  'http_config max_alerts payload timeout url_file',
);

const routeConfig = struct(
  'config.plain',
  {
    receiver: string,
    group_by: listOf(string),
    group_wait: duration,
    group_interval: duration,
    repeat_interval: duration,
  },
  'active_time_intervals continue labels match match_re matchers mute_time_intervals routes',
);

const receiverConfig = struct(
  'config.plain',
  { name: string, webhook_configs: listOf(webhookConfig, '[]*config.WebhookConfig') },
  `labels ${otherIntegrations}`,
);

const configFile = struct(
  'config.plain',
  { route: routeConfig, receivers: listOf(receiverConfig, '[]config.Receiver') },
  'event_recorder global inhibit_rules mute_time_intervals templates time_intervals tracing',
);

export interface Webhook {
  readonly url: URL;
  readonly sendsResolved: boolean;
}

/** The root route, with its receiver. Times are seconds. */
export interface Route {
  readonly receiver: string;
  readonly webhooks: readonly Webhook[];
  /** The labels whose values make a group. `...` stands for all. */
  readonly groupBy: readonly string[];
  readonly wait: number;
  readonly interval: number;
  readonly repeat: number;
  /** The settings that have no effect here. */
  readonly notEmulated: readonly string[];
}

function urlOf(text: string): URL {
  const scheme = /^([a-z][\w+.-]*):/i.exec(text)?.[1] ?? '';
  if (!/^https?$/i.test(scheme)) throw new SettingsError(`unsupported scheme ${JSON.stringify(scheme)} for URL`);
  if (!URL.canParse(text)) throw new SettingsError('missing host for URL');
  return new URL(text);
}

/** Throws SettingsError. */
export function readRoute(content: string): Route {
  const { value: { route, receivers = [] } = {}, notEmulated } = decodeFile(configFile, content);
  const webhooks = new Map<string, Webhook[]>();
  for (const { name = '', webhook_configs: configs = [] } of receivers) {
    if (name === '') throw new SettingsError('missing name in receiver');
    if (webhooks.has(name)) throw new SettingsError(`notification config name ${JSON.stringify(name)} is not unique`);
    if (configs.some(({ url }) => !url) && !notEmulated.includes('url_file'))
      throw new SettingsError('one of url or url_file must be configured');
    webhooks.set(
      name,
      configs.flatMap(({ url, send_resolved: sendsResolved = true }) =>
        url ? { url: urlOf(url), sendsResolved } : [],
      ),
    );
  }
  if (!route) throw new SettingsError(content.trim() === '' ? 'no route provided in config' : 'no routes provided');
  const { receiver = '', group_interval: interval = 300, repeat_interval: repeat = 4 * 3600 } = route;
  if (interval === 0) throw new SettingsError('group_interval cannot be zero');
  if (repeat === 0) throw new SettingsError('repeat_interval cannot be zero');
  if (receiver === '') throw new SettingsError('root route must specify a default receiver');
  const own = webhooks.get(receiver);
  if (!own) throw new SettingsError(`undefined receiver ${JSON.stringify(receiver)} used in route`);
  const { group_by: groupBy = [], group_wait: wait = 30 } = route;
  return { receiver, webhooks: own, groupBy, wait, interval, repeat, notEmulated };
}
