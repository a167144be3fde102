import { z } from 'astro/zod';

/* The fields of an entry in data/images.json. data/README.md explains them. */

const text = z.string();
const texts = z.array(text);
const port = text.regex(/^\d{1,5}(-\d{1,5})?\/(tcp|udp)( https?)?( \(.*\))?$/, 'must be like "80/tcp http"');
const ports = z.array(port);
const env = z.record(text, text);
const base = z.enum(['alpine', 'busybox', 'debian', 'rhel', 'scratch']);
const span = text.regex(/^(\d+(\.\d+)?(ms|s|m|h))+$/, 'must be like "30s"');
const status = z.int().min(0).max(255);

/** Fields that may differ between versions. */
const changing = {
  ports: ports.optional(),
  entrypoint: texts.nullable().optional(),
  cmd: texts.nullable().optional(),
  env: env.optional(),
  volumes: texts.optional(),
  workdir: text.startsWith('/').optional(),
  user: text.optional(),
  stopSignal: text.regex(/^(SIG)?[A-Z0-9+]+$/, 'must be a signal').optional(),
  base: base.optional(),
  ends: status.optional(),
};

const entry = z.strictObject({
  ...changing,
  name: text.min(1),
  also: texts.optional(),
  about: text,
  tags: z.strictObject({
    releases: text.optional(),
    loose: z.boolean().optional(),
    whole: z.boolean().optional(),
    wholeFrom: z.int().optional(),
    exact: z.boolean().optional(),
    v: text.optional(),
    pre: text.optional(),
    next: text.optional(),
    variants: text.optional(),
    names: text.optional(),
    form: text.optional(),
    open: text.optional(),
    moved: text.optional(),
  }),
  latest: text.nullable(),
  listens: ports.optional(),
  holds: texts.optional(),
  healthcheck: z
    .strictObject({
      test: texts.min(1),
      interval: span.optional(),
      timeout: span.optional(),
      startPeriod: span.optional(),
      startInterval: span.optional(),
      retries: z.int().optional(),
    })
    .optional(),
  healthy: text.optional(),
  tools: texts.optional(),
  needs: z
    .array(
      z.strictObject({
        anyOf: texts.optional(),
        service: text.optional(),
        exit: status.optional(),
        says: text.optional(),
        when: text.optional(),
        checked: z.boolean().optional(),
      }),
    )
    .optional(),
  initFolder: z.strictObject({ path: text, reads: text }).optional(),
  differs: z.array(z.strictObject({ ...changing, of: text, tools: text.optional(), says: text.optional() })).optional(),
  sizeMB: z.number().positive(),
  confidence: text,
});

/** The mistakes in the entries, a line each, with the image and the field. */
export function entryProblems(entries: readonly unknown[]): string[] {
  return entries.flatMap((each, i) => {
    const result = entry.safeParse(each);
    const { name = `entry ${i + 1}` } = each as { name?: string };
    return (result.error?.issues ?? []).map(({ path, message }) => [name, ...path].join('.') + `: ${message}`);
  });
}
