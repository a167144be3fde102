import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { JWTPayload } from 'jose';
import { parse } from 'node-html-parser';
import { onTestFinished } from 'vitest';
import { lessonFinder } from '../../../../src/features/classroom/cli/lesson-finder.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import type { Database } from '../../../../src/features/classroom/server/database.ts';
import { createClassServer } from '../../../../src/features/classroom/server/http.ts';
import { invite } from '../../../../src/features/classroom/server/lti/platforms.ts';
import { LtiTool } from '../../../../src/features/classroom/server/lti/tool.ts';
import { routesOf } from '../../../../src/features/classroom/server/routes.ts';
import { Watchers } from '../../../../src/features/classroom/server/watchers.ts';
import { Lms, role, type Activity, type LmsUser } from '../../../support/lms.ts';

export const teacher: LmsUser = { id: '3', name: 'Tess Teacher', roles: [role('Instructor')] };
export const ann: LmsUser = { id: '4', name: 'Ann <b>Lee</b>', roles: [role('Learner')] };
export const ben: LmsUser = { id: '5', name: '', roles: [role('Learner')] };

export const shift = '1-easy-2-1';
export const activity: Activity = { id: '1', course: '2', custom: { item: `shift/${shift}`, points: '10' }, max: 100 };

const catalog = { title: 'Swarmbox', lessons: [{ id: 'jobs', title: { en: 'Jobs', ko: '잡' } }], hasShifts: true };

/** A class server on loopback, with a platform that is registered there. The test plays the browser. */
export async function ltiRoom(database: Database) {
  let now = Date.UTC(2027, 0, 4);
  const classes = new Classes(database, () => now, { findLesson: lessonFinder() });
  const logged: string[] = [];
  const newTool = (): LtiTool =>
    new LtiTool(classes, {
      languages: ['en', 'ko'],
      catalog: () => Promise.resolve(catalog),
      report: (line) => logged.push(line),
    });
  const lti = newTool();
  const { handle } = createClassServer({
    classes,
    lti,
    watchers: new Watchers(classes, database),
    address: () => undefined,
    behindProxy: false,
  });
  const server = createServer(handle);
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  onTestFinished(async () => {
    server.close();
    await database.close();
  });

  async function visit(url: string, fields?: Record<string, string>) {
    const init = fields && { method: 'POST', body: new URLSearchParams(fields) };
    const response = await fetch(new URL(url, `${address}/class/lti/`), { ...init, redirect: 'manual' });
    const page = parse(await response.text());
    return {
      status: response.status,
      page,
      text: page.querySelector('main')?.text ?? '',
      location: response.headers.get('location') ?? '',
    };
  }

  async function invitedLms() {
    const lms = await Lms.start();
    onTestFinished(() => lms.close());
    lms.now = () => now;
    lms.users.push(teacher, ann, ben);
    lms.activities.push(activity);
    return { lms, link: await invite(database, { address, origins: [lms.origin] }, now) };
  }

  async function addLms(): Promise<Lms> {
    const { lms, link } = await invitedLms();
    await visit(lms.registrationUrl(link));
    return lms;
  }

  const lms = await addLms();
  const routes = routesOf(classes);
  const post = <T>(name: string, body: object): Promise<T> => routes[name]!.answer({ ...body }) as Promise<T>;

  /** The fields with which a browser would enter. `sign` stands for the platform. */
  async function login(sign: (nonce: JWTPayload) => Promise<string>, from = lms): Promise<Record<string, string>> {
    const { page } = await visit('login', { iss: from.origin, login_hint: '1' });
    const { 'data-url': url, 'data-state': state, 'data-secret': secret } = page.querySelector('#login')!.attributes;
    return { state: state!, secret: secret!, id_token: await sign({ nonce: new URL(url!).searchParams.get('nonce') }) };
  }

  /** @param at null to pick an activity */
  async function launch(user: LmsUser, at: Activity | null = activity, from = lms) {
    const answer = await visit(
      'enter',
      await login((nonce) => from.sign({ ...from.claimsFor(user, at ?? undefined), ...nonce }), from),
    );
    const ticket = /#ticket=([^&]+)/.exec(answer.location)?.[1];
    const { code = '', key = '', token = '' } = ticket ? await post<Record<string, string>>('redeem', { ticket }) : {};
    return { ...answer, ticket, board: { code, key }, token };
  }

  return {
    ...{ database, classes, lti, newTool, lms, logged, visit, login, launch, invitedLms, addLms },
    post,
    /** Moves the clocks of both. */
    wait: (time: number) => void (now += time),
  };
}
