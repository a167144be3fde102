import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { createRemoteJWKSet, exportJWK, generateKeyPair, jwtVerify, SignJWT, type JWK, type JWTPayload } from 'jose';

/*
 * A small LTI 1.3 platform that behaves as Moodle 5.0 does: its line items end in a query, it compares timestamps in
 * whole seconds and answers 409, it sends withheld names as empty texts, and a launch's hint works once.
 */

const spec = 'https://purl.imsglobal.org/spec';
export const claim = (name: string): string => `${spec}/lti/claim/${name}`;
export const role = (name: string): string => `http://purl.imsglobal.org/vocab/lis/v2/membership#${name}`;

export interface LmsUser {
  readonly id: string;
  readonly name: string;
  readonly roles: readonly string[];
}

export interface Activity {
  readonly id: string;
  readonly course: string;
  readonly custom: Readonly<Record<string, string>>;
  /** Absent if it has no column in the gradebook. */
  readonly max?: number | undefined;
  /** Canvas then takes any score above zero for a pass, and doesn't tell the tool. */
  readonly isPassFail?: boolean;
}

interface Grade {
  readonly score: number | undefined;
  readonly comment: string | undefined;
  readonly second: number;
}

interface Tool {
  readonly initiate_login_uri: string;
  readonly redirect_uris: readonly string[];
  readonly jwks_uri: string;
}

async function newKey(): Promise<JWK> {
  const { privateKey } = await generateKeyPair('RS256', { extractable: true });
  return { ...(await exportJWK(privateKey)), kid: randomUUID() };
}

const form = (action: string, fields: Readonly<Record<string, string>>): string =>
  `<form method="post" action="${action}">${Object.entries(fields)
    .map(([name, value]) => `<input type="hidden" name="${name}" value="${value}">`)
    .join('')}</form><script>document.forms[0].submit()</script>`;

export class Lms {
  readonly clientId = 'client-1';
  readonly users: LmsUser[] = [];
  readonly activities: Activity[] = [];
  /** By `ACTIVITY USER`. */
  readonly grades = new Map<string, Grade>();
  /** What Canvas would count as the learners' attempts, and how many each may make. */
  readonly submissions: { userId: string; submittedAt: string }[] = [];
  allowedAttempts = Infinity;
  product = 'moodle';
  /** What its answer to a registration has besides the client ID. */
  registered: object = { [`${spec}/lti-tool-configuration`]: { deployment_id: '1' } };
  /** The paths of the requests that it has got. */
  readonly requests: string[] = [];
  readonly tokens = new Set<string>();
  /** Answers in its place if it returns true. */
  intercept: ((path: string, response: ServerResponse) => boolean) | undefined;
  /** Changes its OpenID configuration. */
  configuration: object = {};
  now: () => number = Date.now;
  origin = '';
  tool!: Tool;
  #key!: JWK;
  readonly #hints = new Map<string, JWTPayload>();
  readonly #server = createServer((request, response) => {
    this.#answer(request, response).catch((error: unknown) => response.writeHead(400).end(String(error)));
  });

  /** @param host by which browsers and the tool reach it */
  static async start(host = '127.0.0.1'): Promise<Lms> {
    const lms = new Lms();
    await lms.rotateKey();
    await new Promise<void>((done) => lms.#server.listen(0, '127.0.0.1', done));
    lms.origin = `http://${host}:${(lms.#server.address() as AddressInfo).port}`;
    return lms;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async rotateKey(): Promise<void> {
    this.#key = await newKey();
  }

  /** What its administrator's browser opens after pasting a link. */
  registrationUrl = (link: string): string =>
    `${link}&${new URLSearchParams({ openid_configuration: `${this.origin}/openid`, registration_token: 'secret' })}`;

  /** The claims of a launch, without its nonce. Without an activity, it asks the tool what to add. */
  claimsFor({ id, name, roles }: LmsUser, activity?: Activity): JWTPayload {
    const now = Math.floor(this.now() / 1000);
    const scope = ['score', 'result.readonly'].map((each) => `${spec}/lti-ags/scope/${each}`);
    return {
      ...{ iss: this.origin, aud: this.clientId, sub: id, iat: now, exp: now + 60 },
      ...{ name, email: name && `${id}@example.edu` },
      [claim('version')]: '1.3.0',
      [claim('deployment_id')]: '1',
      [claim('roles')]: roles,
      [claim('tool_platform')]: { product_family_code: this.product },
      [claim('context')]: { id: activity?.course ?? '2', title: 'Docker 101' },
      [claim('launch_presentation')]: { locale: 'en' },
      [claim('message_type')]: activity ? 'LtiResourceLinkRequest' : 'LtiDeepLinkingRequest',
      ...(activity
        ? {
            [claim('resource_link')]: { id: activity.id },
            [claim('custom')]: activity.custom,
            [`${spec}/lti-ags/claim/endpoint`]: {
              scope,
              ...(activity.max && { lineitem: `${this.origin}/items/${activity.id}?type_id=1` }),
            },
            [`${spec}/lti-nrps/claim/namesroleservice`]: { context_memberships_url: `${this.origin}/members` },
          }
        : {
            [`${spec}/lti-dl/claim/deep_linking_settings`]: {
              deep_link_return_url: `${this.origin}/return`,
              accept_types: ['ltiResourceLink'],
              data: 'kept',
            },
          }),
    };
  }

  /** @param key by default its own */
  sign(claims: JWTPayload, alg = 'RS256', key: JWK | Uint8Array = this.#key): Promise<string> {
    return new SignJWT(claims)
      .setProtectedHeader({ alg, kid: this.#key.kid! })
      .sign(key instanceof Uint8Array ? key : { ...key });
  }

  async #fromTool(token: string | null, audience: string): Promise<JWTPayload> {
    const options = { issuer: this.clientId, audience, algorithms: ['RS256'], currentDate: new Date(this.now()) };
    return (await jwtVerify(token ?? '', createRemoteJWKSet(new URL(this.tool.jwks_uri)), options)).payload;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname: path, searchParams: query } = new URL(request.url!, this.origin);
    this.requests.push(path);
    const body = await text(request);
    if (this.intercept?.(path, response)) return;
    const bearer = request.headers.authorization?.slice('Bearer '.length) ?? '';
    if (/^\/(?:items|members)/.test(path) && !this.tokens.has(bearer)) return void response.writeHead(401).end();
    if (path === '/register' && bearer !== 'secret') return void response.writeHead(401).end();
    const answer = (await this.#page(path, query, body)) ?? (await this.#service(path, query, body, response));
    if (typeof answer === 'string') response.writeHead(200, { 'content-type': 'text/html' }).end(answer);
    else response.end(JSON.stringify(answer));
  }

  /** `/course?user=ID&activity=ID` has the launch in a frame, and `/open` is the launch itself. */
  async #page(path: string, query: URLSearchParams, body: string): Promise<string | undefined> {
    if (path === '/course')
      return `<title>Course</title><iframe src="/open?${query}" width="885" height="479"></iframe>`;
    if (path === '/open') {
      const activity = this.activities.find(({ id }) => id === query.get('activity'));
      const hint = randomUUID();
      this.#hints.set(
        hint,
        this.claimsFor(
          this.users.find(({ id }) => id === query.get('user'))!,
          activity,
        ),
      );
      const target = this.tool.redirect_uris[0]!.replace(/launch$/, activity ? 'launch' : 'pick');
      const fields = {
        iss: this.origin,
        client_id: this.clientId,
        login_hint: query.get('user')!,
        lti_message_hint: hint,
      };
      return form(this.tool.initiate_login_uri, { ...fields, target_link_uri: target });
    }
    if (path === '/auth') {
      const [hint, target] = [query.get('lti_message_hint')!, query.get('redirect_uri')!];
      const claims = this.#hints.get(hint);
      if (!this.#hints.delete(hint) || !this.tool.redirect_uris.includes(target)) throw new Error('invalid_request');
      return form(target, {
        state: query.get('state')!,
        id_token: await this.sign({ ...claims, nonce: query.get('nonce') }),
      });
    }
    if (path !== '/return') return undefined;
    const answer = await this.#fromTool(new URLSearchParams(body).get('JWT'), this.origin);
    if (answer[`${spec}/lti-dl/claim/data`] !== 'kept') throw new Error('the data is missing');
    type Link = { title: string; custom: Activity['custom']; lineItem: { scoreMaximum: number } };
    const [{ title, custom, lineItem }] = answer[`${spec}/lti-dl/claim/content_items`] as [Link];
    this.activities.push({ id: String(this.activities.length + 1), course: '2', custom, max: lineItem.scoreMaximum });
    return `<p>Added ${title}</p>`;
  }

  async #service(path: string, query: URLSearchParams, body: string, response: ServerResponse): Promise<unknown> {
    const { origin } = this;
    if (path === '/keys') return { keys: [{ kty: 'RSA', n: this.#key.n, e: this.#key.e, kid: this.#key.kid }] };
    if (path === '/openid')
      return {
        ...{ issuer: origin, authorization_endpoint: `${origin}/auth`, token_endpoint: `${origin}/token` },
        ...{ jwks_uri: `${origin}/keys`, registration_endpoint: `${origin}/register`, ...this.configuration },
      };
    if (path === '/register') {
      this.tool = JSON.parse(body) as Tool;
      return { client_id: this.clientId, ...this.registered };
    }
    if (path === '/token') {
      await this.#fromTool(new URLSearchParams(body).get('client_assertion'), `${origin}/token`);
      const token = randomUUID();
      this.tokens.add(token);
      return { access_token: token, expires_in: 3600 };
    }
    if (path === '/members') {
      const from = Number(query.get('from'));
      if (from + 2 < this.users.length) response.setHeader('link', `<${origin}/members?from=${from + 2}>; rel="next"`);
      return {
        members: this.users
          .slice(from, from + 2)
          .map(({ id, ...user }) => ({ user_id: id, status: 'Active', ...user })),
      };
    }
    const [, id, service] = /^\/items\/(\w+)\/(scores|results)$/.exec(path) ?? [];
    const max = this.activities.find((each) => each.id === id)?.max;
    if (max === undefined || query.get('type_id') !== '1') return void (response.statusCode = 404);
    if (service === 'scores' && !this.#takeAttempt(body)) {
      response.statusCode = 422;
      return { errors: { message: 'The maximum number of allowed attempts has been reached for this submission' } };
    }
    if (service === 'scores') return void (response.statusCode = this.#takeScore(id!, max, body));
    const userId = query.get('user_id')!;
    return [{ userId, resultScore: this.grades.get(`${id} ${userId}`)?.score, resultMaximum: max }];
  }

  #takeAttempt(body: string): boolean {
    const score = JSON.parse(body) as Record<string, Record<string, unknown> | undefined> &
      Record<'userId' | 'timestamp', string>;
    const { userId, timestamp } = score;
    if (score['https://canvas.instructure.com/lti/submission']?.['new_submission'] === false) return true;
    if (this.submissions.filter((each) => each.userId === userId).length >= this.allowedAttempts) return false;
    this.submissions.push({
      userId,
      submittedAt: (score['submission']?.['submittedAt'] as string | undefined) ?? timestamp,
    });
    return true;
  }

  #takeScore(activity: string, max: number, body: string): number {
    type Score = {
      userId: string;
      timestamp: string;
      scoreGiven?: number;
      scoreMaximum: number;
      comment?: string;
      gradingProgress: string;
    };
    const { userId, timestamp, scoreGiven, scoreMaximum, comment, gradingProgress } = JSON.parse(body) as Score;
    const [place, second] = [`${activity} ${userId}`, Math.floor(Date.parse(timestamp) / 1000)];
    if (!this.users.some(({ id }) => id === userId)) return 400;
    if ((this.grades.get(place)?.second ?? 0) >= second) return 409;
    const isGraded = scoreGiven !== undefined && gradingProgress === 'FullyGraded';
    const { isPassFail } = this.activities.find(({ id }) => id === activity)!;
    const scaled = (given: number): number => (isPassFail ? Math.sign(given) * max : (given * max) / scoreMaximum);
    this.grades.set(place, { score: isGraded ? scaled(scoreGiven) : undefined, comment, second });
    return 200;
  }
}
