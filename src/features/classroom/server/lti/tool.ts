import { Hono, type Context } from 'hono';
import { localeOf } from '../../../../i18n/text.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import type { Classes } from '../classes.ts';
import { languageFor } from '../front-door.ts';
import { limitBody } from '../guards.ts';
import { Refused } from '../refused.ts';
import { CallFailed } from './call.ts';
import { hidesPassFail, roleOf, type DeepLinkingLaunch, type ResourceLinkLaunch } from './claims.ts';
import { assignmentFor, classFor, hasEnded, learnerToken, renewStaffKey } from './courses.ts';
import { pickedClaims, pickerPage, type Catalog, type PickRequest } from './deep-linking.ts';
import { acceptLaunch, beginLogin } from './launch.ts';
import { launchPage, loginPage, refusalPage, registeredPage, returnPage, sendPage, type Page } from './pages.ts';
import { enroll, fetchRoster } from './people.ts';
import { belongsTo, idOf, platformWith, type Platform } from './platforms.ts';
import { LtiRefusal, type LtiReason } from './refusal.ts';
import { register } from './registration.ts';
import { ScoreQueue } from './score-queue.ts';
import { Services } from './services.ts';
import { issueTicket } from './tickets.ts';
import { ToolKey } from './tool-key.ts';

interface Options {
  /** The languages of the site, the default one first. */
  readonly languages: readonly string[];
  readonly catalog: () => Promise<Catalog>;
  /** Gets a line for the operator's log. */
  readonly report?: (line: string) => void;
}

/** One request from a browser. Its language becomes the platform's, once a launch has told that. */
interface Visit {
  readonly fields: URLSearchParams;
  language: string;
}

const maxFormBytes = 200_000;
/** Seconds that a teacher has for picking. */
const pickTime = 3_600;

const reasons: Partial<Record<Refused['reason'], LtiReason>> = {
  'no such lesson': 'noLesson',
  'class full': 'full',
  'too many assignments': 'full',
  'too large': 'invalid',
};

/** The class server as an LTI 1.3 tool. It lets in nobody until the operator has invited or added a platform. */
export class LtiTool {
  readonly scores: ScoreQueue;
  readonly #classes: Classes;
  readonly #options: Options;
  readonly #tools: Parameters<typeof beginLogin>[0];

  constructor(classes: Classes, options: Options) {
    const { database, now } = classes;
    const key = new ToolKey(database, now);
    this.#classes = classes;
    this.#options = options;
    this.#tools = { database, now, key, services: new Services(key, now) };
    this.scores = new ScoreQueue(database, this.#tools.services, now);
  }

  /** The routes below `lti/`. */
  pages(): Hono {
    const pages = new Hono();
    pages.get('/keys', async (c) => c.json(await this.#tools.key.publicKeys()));
    pages.all('/:name', limitBody(maxFormBytes), async (c) => {
      const [name, isPosted] = [c.req.param('name'), c.req.method === 'POST'];
      const fields = new URLSearchParams(isPosted ? await c.req.text() : new URL(c.req.url).search);
      const visit = { fields, language: this.#languageOf(c) };
      const next = await this.#route(isPosted || ['login', 'register'].includes(name) ? name : '', visit).catch(
        (error: unknown) => refusalPage(localeOf(visit.language), this.#refusalFor(error)),
      );
      return typeof next === 'string'
        ? c.redirect(`../../${visit.language}/${next}`, 303)
        : sendPage(c, localeOf(visit.language), next);
    });
    pages.onError((error, c) => {
      const locale = localeOf(this.#languageOf(c));
      // The rest of a too large body isn't read, so the connection can't be used again.
      c.header('connection', 'close');
      return sendPage(c, locale, refusalPage(locale, this.#refusalFor(error)));
    });
    return pages;
  }

  #refusalFor(error: unknown): LtiRefusal {
    if (error instanceof LtiRefusal) return error;
    if (error instanceof CallFailed) return new LtiRefusal('lmsFailed', error.message);
    const reason = error instanceof Refused && reasons[error.reason];
    if (!reason) this.#options.report?.(`An LTI request failed: ${String(error)}`);
    return new LtiRefusal(reason || 'busy');
  }

  #languageOf({ req }: Context): string {
    const { languages } = this.#options;
    return languageFor(req.header('accept-language'), languages) ?? languages[0]!;
  }

  /** Resolves to a page of the server's own, or to the path of one of the site's. */
  async #route(name: string, visit: Visit): Promise<Page | string> {
    const { fields } = visit;
    const locale = localeOf(visit.language);
    if (name === 'login') return loginPage(locale, await beginLogin(this.#tools, fields), fields);
    if (name === 'launch' || name === 'pick') return launchPage(locale, fields);
    if (name === 'picked') return this.#picked(fields);
    if (name === 'register') {
      const { database, now } = this.#tools;
      const platform = await register(database, fields, (await this.#options.catalog()).title, now());
      this.#options.report?.(`Registered the platform ${idOf(platform)} (${platform.issuer})`);
      return registeredPage(locale, platform.deployments.length > 0);
    }
    if (name !== 'enter') throw new LtiRefusal('openInLms');
    const { platform, launch } = await acceptLaunch(this.#tools, fields);
    visit.language = languageFor(launch.launch_presentation.locale, this.#options.languages) ?? visit.language;
    return launch.message_type === 'LtiDeepLinkingRequest'
      ? this.#picker(platform, launch, localeOf(visit.language))
      : this.#enter(platform, launch);
  }

  async #picker(platform: Platform, launch: DeepLinkingLaunch, locale: Locale): Promise<Page> {
    const role = roleOf(launch.roles);
    if (role !== 'teacher' && role !== 'assistant') throw new LtiRefusal('teachersOnly');
    const { deep_link_return_url: returnUrl, data } = launch.deep_linking_settings;
    if (!belongsTo(platform, returnUrl)) throw new LtiRefusal('otherLms', new URL(returnUrl).origin);
    const request = {
      platform: idOf(platform),
      deployment: launch.deployment_id,
      returnUrl,
      data: data ?? undefined,
      locale,
      asksGrading: hidesPassFail(launch),
    } satisfies PickRequest;
    return pickerPage(request, await this.#options.catalog(), await this.#tools.key.seal('pick', request, pickTime));
  }

  async #picked(fields: URLSearchParams): Promise<Page> {
    const { database, key } = this.#tools;
    const request = await key.unseal<PickRequest>('pick', fields.get('ticket') ?? '');
    const platform = request && (await platformWith(database, request.platform));
    if (!platform) throw new LtiRefusal('expired');
    const message = await key.sign(pickedClaims(platform, request, fields, await this.#options.catalog()));
    return returnPage(request.locale, request.returnUrl, message);
  }

  async #enter(platform: Platform, launch: ResourceLinkLaunch): Promise<string> {
    const [classes, { key }] = [this.#classes, this.#tools];
    const role = roleOf(launch.roles);
    const code = await classFor(classes, platform, launch);
    const staffKey = await renewStaffKey(classes, key, code, launch.sub, role === 'learner' ? undefined : role);
    if (!role) throw new LtiRefusal('noRole', launch.roles.join('\n'));
    const assignment = await assignmentFor(classes, code, launch);
    if (staffKey === undefined) {
      const ticket = await issueTicket(key, { token: await learnerToken(classes, key, code, launch) });
      return `join/#${new URLSearchParams({ ticket, ...(assignment && { to: assignment.path }) })}`;
    }
    void this.#importRoster(platform, code, launch.namesroleservice?.context_memberships_url);
    const person = await key.secret(`person ${idOf(platform)} ${launch.sub}`);
    return `join/#ticket=${await issueTicket(key, { code, key: staffKey, person })}`;
  }

  /** The board then also lists those who haven't come yet. The teacher doesn't wait for it. */
  async #importRoster(platform: Platform, code: string, url: string | undefined): Promise<void> {
    const { database, now, services } = this.#tools;
    try {
      if (url === undefined || (await hasEnded(this.#classes, code))) return;
      await enroll(database, code, await fetchRoster(services, platform, url), now());
    } catch (error) {
      this.#options.report?.(`Couldn't import the roster of class ${code}: ${(error as Error).message}`);
    }
  }
}
