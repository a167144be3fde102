import { z } from 'zod';
import { duration } from './duration.ts';

const host = z.string().describe('The name of a host.');
const between = z.array(host).length(2, 'must name two hosts.').describe('The hosts at the two ends.');
const oneWay = z.boolean().optional().describe('Only from the first host to the second.');

/** The kinds of action, by the field that identifies each. A plain string is a command on the first host. */
export const actionSchemas = {
  run: z.strictObject({
    run: z.string().min(1).describe('Runs a command line.'),
    host: z.string().optional().describe('Where it runs: a host, or `@web` for the host that runs the service `web`.'),
  }),
  until: z.strictObject({
    until: z.unknown().meta({ $ref: '#/definitions/check' }).describe('Waits until a check holds.'),
  }),
  file: z.strictObject({
    file: z.string().startsWith('/', 'must be an absolute path, such as /root/shop.yml.').describe('Saves a file.'),
    from: z.string().optional().describe("Its content, as the name of a file in the lesson's `files/` folder."),
    content: z.string().optional().describe('Its content, as text.'),
    host: host.optional().describe('The host to save it on. By default, the first.'),
  }),
  open: z.strictObject({
    open: z.string().min(1).describe('Opens an address in the browser pane.'),
    form: z.string().optional().describe('Fields to submit, such as `vote=a`.'),
  }),
  visitors: z.strictObject({
    visitors: z
      .union([z.int().min(1).max(65_535), z.literal('off')], 'must be a port, such as 8080, or off.')
      .describe('Sends [visitors](#visitors) to a port, in place of any earlier ones. `off` stops them.'),
    hosts: z.array(host).min(1).optional().describe('Sends them only to these hosts.'),
    domain: z.string().min(1).optional().describe('The name that they ask for.'),
    trust: z
      .string()
      .startsWith('/', 'must be an absolute path, such as /root/site.crt.')
      .optional()
      .describe('Makes them use HTTPS, and trust the certificates in this file on the first host.'),
  }),
  drills: z.strictObject({
    drills: z.literal('run').describe("Runs the step's [drills](#drills), like the button **Run the test**."),
  }),
  power: z.strictObject({ power: z.enum(['on', 'off']).describe("Switches a host's power."), host }),
  engine: z.strictObject({ engine: z.enum(['start', 'stop']).describe("Starts or stops a host's engine."), host }),
  disk: z.strictObject({ disk: z.enum(['full', 'free']).describe("Fills or frees a host's disk."), host }),
  clock: z.strictObject({ clock: duration.describe("Sets a host's clock ahead, or behind if negative."), host }),
  link: z.strictObject({
    link: z.enum(['cut', 'restore']).describe('Cuts or restores the link between two hosts.'),
    between,
    oneWay,
  }),
  degrade: z.strictObject({
    degrade: between.describe('Degrades the link between two hosts. Without other fields, repairs it.'),
    latency: duration.default('0s').describe('The delay in each direction.'),
    loss: z.number().min(0).max(1).default(0).describe('The share of packets that are lost, from 0 to 1.'),
    mtu: z.int().min(576).max(9000).optional().describe('Larger packets are dropped.'),
    oneWay,
  }),
  registry: z.strictObject({
    registry: z.enum(['up', 'down']).describe('Makes the registry reachable or unreachable.'),
    slowness: z.number().min(1).default(1).describe('How many times as long downloads take.'),
  }),
};
