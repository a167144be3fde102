import { z } from 'zod';
import type { Database } from '../database.ts';
import { call } from './call.ts';
import { address, identifier, scopes, toolConfiguration } from './claims.ts';
import {
  acceptInvitation,
  belongsTo,
  invitationFor,
  toolUrl,
  withCanvasOrigins,
  type Invitation,
  type Platform,
} from './platforms.ts';
import { LtiRefusal } from './refusal.ts';

/* Dynamic registration: https://www.imsglobal.org/spec/lti-dr/v1p0 */

const configuration = z.object({
  issuer: address,
  authorization_endpoint: address,
  token_endpoint: address,
  jwks_uri: address,
  registration_endpoint: address,
});

const registered = z.object({
  client_id: identifier,
  // Where newer versions of Canvas put it.
  deployment_id: identifier.optional().catch(undefined),
  [toolConfiguration]: z.object({ deployment_id: identifier.optional() }).catch({}),
});

const description = (invitation: Invitation, name: string): object => ({
  application_type: 'web',
  client_name: name,
  response_types: ['id_token'],
  grant_types: ['implicit', 'client_credentials'],
  token_endpoint_auth_method: 'private_key_jwt',
  initiate_login_uri: toolUrl(invitation, 'login'),
  redirect_uris: [toolUrl(invitation, 'launch')],
  jwks_uri: toolUrl(invitation, 'keys'),
  scope: Object.values(scopes).join(' '),
  [toolConfiguration]: {
    domain: new URL(invitation.address).host,
    target_link_uri: toolUrl(invitation, 'launch'),
    claims: ['iss', 'sub', 'name', 'given_name', 'family_name', 'email'],
    // Canvas offers a tool only where it has a placement, and otherwise withholds names.
    messages: [
      {
        type: 'LtiDeepLinkingRequest',
        target_link_uri: toolUrl(invitation, 'pick'),
        placements: ['assignment_selection', 'link_selection'],
      },
    ],
    'https://canvas.instructure.com/lti/privacy_level': 'public',
  },
});

/**
 * Registers the platform whose administrator has opened an invitation there.
 * @param name the tool's, as teachers will see it
 * @throws LtiRefusal, CallFailed
 */
export async function register(
  database: Database,
  fields: URLSearchParams,
  name: string,
  now: number,
): Promise<Platform> {
  const token = fields.get('invitation') ?? '';
  const invitation = await invitationFor(database, token, now);
  if (!invitation) throw new LtiRefusal('invitation');
  const url = fields.get('openid_configuration');
  if (url === null) throw new LtiRefusal('outsideLms');
  // It names all that are missing, since each attempt takes a new invitation.
  const requireOwn = (urls: readonly string[]): void => {
    const outside = urls.filter((each) => !belongsTo(invitation, each));
    const origins = withCanvasOrigins(
      outside.map((each) => (URL.canParse(each) ? new URL(each).origin : 'an invalid address')),
    );
    const missing = origins.filter((each) => !invitation.origins.includes(each));
    if (outside.length > 0)
      throw new LtiRefusal(
        'otherLms',
        `Each of these is outside ${invitation.origins.join(', ')}:\n${missing.join('\n')}`,
      );
  };
  requireOwn([url]);

  const bearer = fields.get('registration_token');
  const headers = { accept: 'application/json', ...(bearer && { authorization: `Bearer ${bearer}` }) };
  const { data: found } = configuration.safeParse((await call(invitation, url, { headers })).body);
  if (!found) throw new LtiRefusal('lmsFailed', 'Its OpenID configuration is incomplete.');
  requireOwn(Object.values(found));

  const answer = await call(invitation, found.registration_endpoint, {
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/json' },
    body: JSON.stringify(description(invitation, name)),
  });
  const { data: client } = registered.safeParse(answer.body);
  if (!client) throw new LtiRefusal('lmsFailed', 'It sent no client ID.');
  const platform: Platform = {
    ...invitation,
    issuer: found.issuer,
    clientId: client.client_id,
    deployments: [client[toolConfiguration].deployment_id ?? client.deployment_id ?? []].flat(),
    loginUrl: found.authorization_endpoint,
    tokenUrl: found.token_endpoint,
    keysUrl: found.jwks_uri,
  };
  if (!(await acceptInvitation(database, token, platform))) throw new LtiRefusal('invitation');
  return platform;
}
