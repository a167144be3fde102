import { randomUUID } from 'node:crypto';
import { createRemoteJWKSet, customFetch, type JWTVerifyGetKey } from 'jose';
import { z } from 'zod';
import { call, CallFailed, type Answer } from './call.ts';
import { idOf, type Platform } from './platforms.ts';
import type { ToolKey } from './tool-key.ts';

const granted = z.object({ access_token: z.string().regex(/^[!-~]+$/), expires_in: z.coerce.number().catch(300) });

/** A platform's public keys, and its services, which take an access token. Both are cached. */
export class Services {
  readonly #key: ToolKey;
  readonly #now: () => number;
  readonly #keySets = new Map<string, JWTVerifyGetKey>();
  readonly #tokens = new Map<string, { value: string; expires: number }>();

  constructor(key: ToolKey, now: () => number) {
    this.#key = key;
    this.#now = now;
  }

  /** An unknown key ID fetches the keys again, at most once a second. One that was withdrawn lasts ten minutes. */
  keysOf(platform: Platform): JWTVerifyGetKey {
    const name = JSON.stringify([platform.keysUrl, platform.origins]);
    if (!this.#keySets.has(name))
      this.#keySets.set(
        name,
        createRemoteJWKSet(new URL(platform.keysUrl), {
          cooldownDuration: 1_000,
          cacheMaxAge: 600_000,
          [customFetch]: async (url) => Response.json((await call(platform, url)).body ?? null),
        }),
      );
    return this.#keySets.get(name)!;
  }

  /**
   * Posts the body if there is one, and otherwise gets the address.
   * @param type the media type of the body, or else of the answer
   * @throws CallFailed
   */
  async ask(platform: Platform, scope: string, url: string, type: string, body?: object): Promise<Answer> {
    const name = `${idOf(platform)} ${scope}`;
    const cached = this.#tokens.get(name);
    const token = cached && cached.expires > this.#now() ? cached : await this.#newToken(platform, scope);
    this.#tokens.set(name, token);
    const headers = { authorization: `Bearer ${token.value}`, [body ? 'content-type' : 'accept']: type };
    try {
      return await call(platform, url, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) });
    } catch (error) {
      if ((error as CallFailed).status !== 401) throw error;
      // The platform may have forgotten the token.
      this.#tokens.delete(name);
      if (token !== cached) throw error;
      return this.ask(platform, scope, url, type, body);
    }
  }

  async #newToken(platform: Platform, scope: string): Promise<{ value: string; expires: number }> {
    const { clientId, tokenUrl } = platform;
    const body = new URLSearchParams({
      grant_type: 'client_credentials',
      client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
      client_assertion: await this.#key.sign({ iss: clientId, sub: clientId, aud: tokenUrl, jti: randomUUID() }),
      scope,
    });
    const { data } = granted.safeParse((await call(platform, tokenUrl, { method: 'POST', body })).body);
    if (!data) throw new CallFailed(`${tokenUrl} sent no access token`);
    return { value: data.access_token, expires: this.#now() + (data.expires_in - 60) * 1000 };
  }
}
