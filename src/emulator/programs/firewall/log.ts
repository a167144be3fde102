import type { Host } from '../../host/index.ts';
import { priorities } from '../../host/systemd/journal.ts';
import type { Netfilter, Rule } from '../../net/index.ts';

/** Gossip is counted in batches, which can be very large. */
const MOST_LINES = 20;

const flagNames = Object.entries({ '.': 'ACK ', P: 'PSH ', R: 'RST ', S: 'SYN ', F: 'FIN ' });

export const logSettings = ({ text, argument }: Rule): { level: number; prefix: string } => ({
  level: Number(/--log-level (\d)$/.exec(text)?.[1] ?? 4),
  prefix: text.includes('-j LOG --log-prefix') ? argument : '',
});

/** Writes the kernel's messages for LOG rules (Linux nf_log_syslog.c), with the fields that emulated packets have. */
export const loggerOf =
  ({ journal }: Host): Netfilter['logger'] =>
  (rule, { into, out, protocol, isReply, header: { source, sourcePort, address, port } }) =>
  (flags, packets, bytes) => {
    const { level, prefix } = logSettings(rule);
    const ports = `SPT=${sourcePort} DPT=${port} `;
    const details = {
      tcp: `${ports}RES=0x00 ${flagNames.map(([letter, name]) => (flags.includes(letter) ? name : '')).join('')}URGP=0`,
      udp: ports,
      icmp: `TYPE=${isReply ? 0 : 8} CODE=0 ID=${sourcePort || port}`,
      esp: '',
    }[protocol];
    const line = `${prefix}IN=${into} OUT=${out} SRC=${source} DST=${address} LEN=${Math.round(bytes / packets)} TOS=0x00 PREC=0x00 PROTO=${protocol.toUpperCase()} ${details}`;
    for (let n = 0; n < Math.min(packets, MOST_LINES); n++) journal.kernel(line.trim(), priorities[level]);
  };
