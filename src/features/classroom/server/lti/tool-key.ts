import {
  calculateJwkThumbprint,
  EncryptJWT,
  exportJWK,
  generateKeyPair,
  jwtDecrypt,
  SignJWT,
  type JWK,
  type JWTPayload,
} from 'jose';
import { statement, type Database } from '../database.ts';
import { derivedSecret } from '../secrets.ts';

/** The server's signing key. All servers of a database share it, and the first that needs it makes it. */
export class ToolKey {
  readonly #database: Database;
  readonly #now: () => number;
  #jwk: JWK | undefined;

  constructor(database: Database, now: () => number) {
    this.#database = database;
    this.#now = now;
  }

  async publicKeys(): Promise<{ keys: JWK[] }> {
    const { kty, n, e, kid, alg } = (await this.#read()) as Required<JWK>;
    return { keys: [{ kty, n, e, kid, alg, use: 'sig' }] };
  }

  /** A message for a platform, which is valid for five minutes. */
  async sign(payload: JWTPayload): Promise<string> {
    const jwk = await this.#read();
    return this.#dated(new SignJWT(payload), 300)
      .setProtectedHeader({ alg: 'RS256', typ: 'JWT', kid: jwk.kid! })
      .sign(jwk);
  }

  /** Data that a browser carries from one request to the next, but can neither read nor change. */
  async seal(purpose: string, payload: JWTPayload, seconds: number): Promise<string> {
    const key = Buffer.from(await this.secret(purpose), 'base64url');
    return this.#dated(new EncryptJWT(payload), seconds)
      .setProtectedHeader({ alg: 'dir', enc: 'A128GCM' })
      .encrypt(key);
  }

  /** Undefined if it's forged, expired or sealed for another purpose. */
  async unseal<T>(purpose: string, sealed: string): Promise<T | undefined> {
    const key = Buffer.from(await this.secret(purpose), 'base64url');
    const options = { keyManagementAlgorithms: ['dir'], currentDate: new Date(this.#now()) };
    return (await jwtDecrypt<T>(sealed, key, options).catch(() => undefined))?.payload;
  }

  /** A secret that is the same whenever it's asked for, so it needn't be stored. */
  async secret(purpose: string): Promise<string> {
    return derivedSecret((await this.#read()).d!, purpose);
  }

  #dated<T extends SignJWT | EncryptJWT>(token: T, seconds: number): T {
    const now = Math.floor(this.#now() / 1000);
    token.setIssuedAt(now).setExpirationTime(now + seconds);
    return token;
  }

  async #read(): Promise<JWK> {
    while (!this.#jwk) {
      const [stored] = await this.#database.read<{ jwk: string }>('SELECT jwk FROM lti_keys');
      if (stored) this.#jwk = JSON.parse(stored.jwk) as JWK;
      else await this.#create();
    }
    return this.#jwk;
  }

  async #create(): Promise<void> {
    const jwk = await exportJWK((await generateKeyPair('RS256', { extractable: true })).privateKey);
    const text = JSON.stringify({ ...jwk, alg: 'RS256', kid: await calculateJwkThumbprint(jwk) });
    await this.#database.write([statement('INSERT INTO lti_keys VALUES (1, $1) ON CONFLICT DO NOTHING', text)]);
  }
}
