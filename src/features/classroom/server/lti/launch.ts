import { errors, jwtVerify, type JWTPayload } from 'jose';
import { z } from 'zod';
import { condition, statement, type Database } from '../database.ts';
import { hash, newSecret } from '../secrets.ts';
import { parseLaunch, type Launch } from './claims.ts';
import { idOf, platformsOf, platformWith, toolUrl, type Platform } from './platforms.ts';
import { LtiRefusal } from './refusal.ts';
import type { Services } from './services.ts';
import type { ToolKey } from './tool-key.ts';

/*
 * The OpenID Connect login of the 1EdTech Security Framework, section 5.1. Its state is tied to the browser by a secret in
 * `localStorage`, because a frame may have no cookies. Nothing is stored before a platform has vouched for someone.
 */

interface Tools {
  readonly database: Database;
  readonly key: ToolKey;
  readonly services: Services;
  readonly now: () => number;
}

interface State {
  readonly platform: string;
  readonly nonce: string;
  /** The hash of the browser's secret. */
  readonly browser: string;
}

/** The seconds that a login may take. */
export const loginTime = 600;
/** The seconds by which two clocks may differ. */
const clockTolerance = 60;

export interface Login {
  /** Where the browser goes next. */
  readonly url: string;
  readonly state: string;
  /** What the browser has to show when it returns with that state. */
  readonly secret: string;
  /** Whether the platform is about to ask what to link to. */
  readonly isForPicking: boolean;
}

/** @throws LtiRefusal */
export async function beginLogin({ database, key }: Tools, fields: URLSearchParams): Promise<Login> {
  const [issuer, clientId, hint] = [fields.get('iss'), fields.get('client_id'), fields.get('login_hint')];
  if (issuer === null || hint === null || issuer.includes('\0')) throw new LtiRefusal('openInLms');
  const found = (await platformsOf(database, issuer)).filter((each) => clientId === null || each.clientId === clientId);
  const [platform] = found;
  if (!platform || found.length > 1)
    throw new LtiRefusal('unknownLms', `issuer ${issuer}, client ID ${clientId ?? 'missing'}`);

  const [nonce, secret] = [newSecret(), newSecret()];
  const state = await key.seal(
    'state',
    { platform: idOf(platform), nonce, browser: hash(secret) } satisfies State,
    loginTime,
  );
  const url = new URL(platform.loginUrl);
  const message = fields.get('lti_message_hint');
  const query = {
    ...{ scope: 'openid', response_type: 'id_token', response_mode: 'form_post', prompt: 'none' },
    ...{ client_id: platform.clientId, redirect_uri: toolUrl(platform, 'launch'), login_hint: hint, state, nonce },
    ...(message !== null && { lti_message_hint: message }),
  };
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
  return { url: url.href, state, secret, isForPicking: fields.get('target_link_uri') === toolUrl(platform, 'pick') };
}

async function verified({ services, now }: Tools, platform: Platform, token: string): Promise<JWTPayload> {
  const { issuer, clientId } = platform;
  const options = {
    algorithms: ['RS256'],
    issuer,
    audience: clientId,
    requiredClaims: ['exp'],
    maxTokenAge: loginTime,
  };
  try {
    const { payload } = await jwtVerify(token, services.keysOf(platform), {
      ...options,
      clockTolerance,
      currentDate: new Date(now()),
    });
    if ([payload.aud, payload['azp'] ?? clientId].flat().every((each) => each === clientId)) return payload;
  } catch (error) {
    if (!(error instanceof errors.JOSEError)) throw error;
    throw new LtiRefusal(error instanceof errors.JWTExpired ? 'expired' : 'invalid', error.message);
  }
  throw new LtiRefusal('invalid', 'it is also meant for another audience');
}

/**
 * Checks what the platform has sent through the browser. Each launch is accepted once.
 * @throws LtiRefusal, CallFailed
 */
export async function acceptLaunch(
  tools: Tools,
  fields: URLSearchParams,
): Promise<{ platform: Platform; launch: Launch }> {
  const { database, key, now } = tools;
  if (fields.has('error'))
    throw new LtiRefusal('lmsFailed', `${fields.get('error')} ${fields.get('error_description') ?? ''}`);
  const state = await key.unseal<State>('state', fields.get('state') ?? '');
  if (!state) throw new LtiRefusal('expired', 'the state is invalid or too old');
  const platform = await platformWith(database, state.platform);
  if (!platform) throw new LtiRefusal('unknownLms');

  const payload = await verified(tools, platform, fields.get('id_token') ?? '');
  if (payload['nonce'] !== state.nonce) throw new LtiRefusal('invalid', 'the nonce is not that of this login');
  const { data: launch, error } = parseLaunch(payload);
  if (!launch) throw new LtiRefusal('invalid', z.prettifyError(error));
  if (!platform.deployments.includes(launch.deployment_id))
    throw new LtiRefusal('unknownDeployment', `platform ${state.platform}, deployment ID ${launch.deployment_id}`);
  // Picking signs nobody in, and has to work in a frame that can't store anything.
  if (launch.message_type === 'LtiResourceLinkRequest' && hash(fields.get('secret') ?? '') !== state.browser)
    throw new LtiRefusal('expired', 'the login began in another browser');

  if (!(await spendNonce(database, state.nonce, now())))
    throw new LtiRefusal('expired', 'this launch has already been used');
  return { platform, launch };
}

/** Returns false if the nonce has been used before. It's remembered for longer than anything that carries it is valid. */
export const spendNonce = (database: Database, nonce: string, now: number): Promise<boolean> =>
  database.write([
    condition('INSERT INTO lti_nonces VALUES ($1, $2) ON CONFLICT DO NOTHING', nonce, now + 2 * loginTime * 1000),
    statement('DELETE FROM lti_nonces WHERE expires < $1', now),
  ]);
