import * as z from 'zod/mini';
import { phrase } from '../../validation/mistake.ts';
import { expecting, matching, mustBe, number, optional, required, whole } from '../../validation/schemas.ts';
import { duration } from './duration.ts';

const host = required(z.string(), 'The name of a host.');
const twoHosts = expecting(z.array(z.string()).check(z.length(2)), phrase('others.twoHosts'));
const oneWay = optional(z.boolean(), 'Only from the first host to the second.');
const filled = expecting(z.string().check(z.minLength(1)), mustBe(phrase('types.filledText')));
const path = matching(/^\//, mustBe(phrase('types.path')));

/** The kinds of action, by the field that identifies each. A plain string is a command on the first host. */
export const actionSchemas = {
  run: z.strictObject({
    run: required(filled, 'Runs a command line.'),
    host: optional(z.string(), 'Where it runs: a host, or `@web` for the host that runs the service `web`.'),
  }),
  until: z.strictObject({
    until: z.unknown().check(z.meta({ $ref: '#/definitions/check', description: 'Waits until a check holds.' })),
  }),
  file: z.strictObject({
    file: required(path, 'Saves a file.'),
    from: optional(z.string(), "Its content, as the name of a file in the lesson's `files/` folder."),
    content: optional(z.string(), 'Its content, as text.'),
    host: optional(z.string(), 'The host to save it on. By default, the first.'),
  }),
  open: z.strictObject({
    open: required(filled, 'Opens an address in the browser pane.'),
    form: optional(z.string(), 'Fields to submit, such as `vote=a`.'),
  }),
  visitors: z.strictObject({
    visitors: required(
      expecting(z.union([whole(1, 65_535), z.literal('off')]), mustBe(phrase('types.portOrOff'))),
      'Sends [visitors](#visitors) to a port, in place of any earlier ones. `off` stops them.',
    ),
    hosts: optional(
      expecting(z.array(z.string()).check(z.minLength(1)), mustBe(phrase('types.hostNames'))),
      'Sends them only to these hosts.',
    ),
    domain: optional(filled, 'The name that they ask for.'),
    trust: optional(path, 'Makes them use HTTPS, and trust the certificates in this file on the first host.'),
  }),
  drills: z.strictObject({
    drills: required(z.literal('run'), "Runs the step's [drills](#drills), like the button **Run the test**."),
  }),
  power: z.strictObject({ power: required(z.enum(['on', 'off']), "Switches a host's power."), host }),
  engine: z.strictObject({ engine: required(z.enum(['start', 'stop']), "Starts or stops a host's engine."), host }),
  disk: z.strictObject({ disk: required(z.enum(['full', 'free']), "Fills or frees a host's disk."), host }),
  clock: z.strictObject({ clock: required(duration, "Sets a host's clock ahead, or behind if negative."), host }),
  link: z.strictObject({
    link: required(z.enum(['cut', 'restore']), 'Cuts or restores the link between two hosts.'),
    between: required(twoHosts, 'The hosts at the two ends.'),
    oneWay,
  }),
  degrade: z.strictObject({
    degrade: required(twoHosts, 'Degrades the link between two hosts. Without other fields, repairs it.'),
    latency: required(z.prefault(duration, '0s'), 'The delay in each direction.'),
    loss: required(z.prefault(number(0, 1), 0), 'The share of packets that are lost, from 0 to 1.'),
    mtu: optional(whole(576, 9000), 'Larger packets are dropped.'),
    oneWay,
  }),
  registry: z.strictObject({
    registry: required(z.enum(['up', 'down']), 'Makes the registry reachable or unreachable.'),
    slowness: required(z.prefault(number(1, 1000), 1), 'How many times as long downloads take.'),
  }),
};
