import { z } from 'zod';
import type { Role } from '../../model/access.ts';

/* The parts of LTI 1.3 and its services that the server reads: https://www.imsglobal.org/spec/lti/v1p3 */

const spec = 'https://purl.imsglobal.org/spec';

export const claim = (name: string): string => `${spec}/lti/claim/${name}`;
export const deepLinkClaim = (name: string): string => `${spec}/lti-dl/claim/${name}`;
export const toolConfiguration = `${spec}/lti-tool-configuration` as const;

export const scopes = {
  score: `${spec}/lti-ags/scope/score`,
  result: `${spec}/lti-ags/scope/result.readonly`,
  roster: `${spec}/lti-nrps/scope/contextmembership.readonly`,
} as const;

/** The specification allows 255 characters. PostgreSQL can't store a null character. */
export const identifier = z.string().regex(/^[^\0]{1,255}$/);
export const address = z.url({ protocol: /^https?$/ }).max(2000);
/** Platforms withhold a detail by leaving it out, or by sending null or an empty text. */
const detail = z.string().catch('');

/** What a launch and a roster both say about a person. */
export const personFields = { name: detail, given_name: detail, family_name: detail, email: detail };

/** Gives the claims short names, since their real ones are addresses. */
function shortened(payload: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const isOwn = ([name]: [string, unknown]): boolean => name.startsWith(spec);
  const entries = Object.entries(payload);
  return Object.fromEntries([
    ...entries.filter((entry) => !isOwn(entry)),
    ...entries.filter(isOwn).map(([name, value]) => [name.split('/').at(-1)!, value] as const),
  ]);
}

const message = z.object({
  ...personFields,
  sub: identifier,
  version: z.literal('1.3.0'),
  deployment_id: identifier,
  roles: z.array(z.string()),
  launch_presentation: z.object({ locale: detail }).catch({ locale: '' }),
  tool_platform: z.object({ product_family_code: detail }).catch({ product_family_code: '' }),
});

const resourceLink = message.extend({
  message_type: z.literal('LtiResourceLinkRequest'),
  resource_link: z.object({ id: identifier, title: detail }),
  context: z.object({ id: identifier, title: detail }),
  custom: z
    .object({ item: detail, points: z.coerce.number().catch(0), grading: detail })
    .catch({ item: '', points: 0, grading: '' }),
  lis: z.object({ person_sourcedid: detail }).catch({ person_sourcedid: '' }),
  endpoint: z
    .object({ lineitem: address, scope: z.array(z.string()) })
    .optional()
    .catch(undefined),
  namesroleservice: z.object({ context_memberships_url: address }).optional().catch(undefined),
});

const deepLinking = message.extend({
  message_type: z.literal('LtiDeepLinkingRequest'),
  deep_linking_settings: z.object({
    deep_link_return_url: address,
    accept_types: z.array(z.string()).refine((types) => types.includes('ltiResourceLink')),
    data: z.string().nullish(),
  }),
});

export type ResourceLinkLaunch = z.infer<typeof resourceLink>;
export type DeepLinkingLaunch = z.infer<typeof deepLinking>;
export type Launch = ResourceLinkLaunch | DeepLinkingLaunch;

export const parseLaunch = (payload: Readonly<Record<string, unknown>>): z.ZodSafeParseResult<Launch> =>
  z.discriminatedUnion('message_type', [resourceLink, deepLinking]).safeParse(shortened(payload));

/** How the teacher has said that an activity is graded. */
export const gradings = ['points', 'passFail'] as const;

/**
 * Whether the platform has assignments that any score above zero passes. Canvas does (`score_submission` in its
 * scores_controller.rb), and neither its launches, line items nor results tell them from others.
 */
export const hidesPassFail = ({ tool_platform }: Launch): boolean => tool_platform.product_family_code === 'canvas';

/**
 * Only roles in the course count: Canvas also lists the institution's role Instructor for a student who teaches another
 * course. It sends an assistant as an Instructor with a sub-role.
 */
export function roleOf(roles: readonly string[]): Role | 'learner' | undefined {
  const own = roles.map((role) => role.replace(/^http:\/\/purl\.imsglobal\.org\/vocab\/lis\/v2\/membership[#/]/, ''));
  const has = (pattern: RegExp): boolean => own.some((role) => pattern.test(role));
  if (has(/^Instructor#TeachingAssistant/)) return 'assistant';
  if (has(/^(?:Instructor|Administrator)(?:#|$)/)) return 'teacher';
  if (has(/^ContentDeveloper(?:#|$)/)) return 'assistant';
  return has(/^Learner(?:#|$)/) ? 'learner' : undefined;
}
