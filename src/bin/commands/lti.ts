import { fail, readOptions } from '../../cli/options.ts';
import { openServersDatabase, readAddress } from '../../features/classroom/cli/server-options.ts';
import type { Database } from '../../features/classroom/server/database.ts';
import {
  allPlatforms,
  idOf,
  invitationDays,
  invite,
  platformWith,
  removePlatform,
  savePlatform,
  toolUrl,
  withCanvasOrigins,
  type Platform,
} from '../../features/classroom/server/lti/platforms.ts';
import { terminalText } from '../../text/escape.ts';

const usage = `usage: swarmbox lti ACTION [OPTIONS]
  Connects a class server to learning management systems, with LTI 1.3. The server can keep running.
  invite LMS --address URL
                 print a link with which the administrator of the LMS at this address registers the tool
  urls --address URL
                 print the tool's addresses, for an LMS that is set up by hand
  add --address URL --issuer ISSUER --client-id ID --deployment ID --login-url URL --token-url URL --keys-url URL
                 register such an LMS, or correct its addresses
  allow PLATFORM --deployment ID
                 accept another deployment of a registered LMS, or with --origin, another of its addresses
  list           list the registered LMSs, each with its PLATFORM ID
  remove PLATFORM
                 stop accepting an LMS. Its classes stay
Options:
  --address URL  the address at which browsers and the LMS reach the class server
  --database D   the class server's (default: swarmbox-class.db)
  --origin URL   for invite, add and allow: another address of the LMS that the server may call; can be repeated`;

const one = { type: 'string' } as const;
const many = { type: 'string', multiple: true, default: [] as string[] } as const;
const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: {
    ...{ address: one, issuer: one, 'client-id': one, 'login-url': one, 'token-url': one, 'keys-url': one },
    ...{ deployment: many, origin: many, database: { type: 'string', default: 'swarmbox-class.db' } as const },
  },
});
const [action = '', operand] = positionals;

const required = (name: 'address' | 'issuer' | 'client-id' | 'login-url' | 'token-url' | 'keys-url'): string =>
  values[name]?.trim() || fail(`swarmbox lti ${action} needs --${name}`);

/** Launches carry credentials, so only a test on one machine may do without TLS. */
function secure(text: string): string {
  const url =
    /^https?:\/\//i.test(text.trim()) && URL.canParse(text)
      ? new URL(text)
      : fail(`${JSON.stringify(text)} isn't a web address such as https://lms.example.edu`);
  if (url.protocol === 'http:' && !/^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\])$/.test(url.hostname))
    fail(`LTI needs HTTPS, except on localhost: ${url.href}`);
  return url.href;
}

const originsOf = (urls: readonly string[]): string[] =>
  withCanvasOrigins(urls.map((each) => new URL(secure(each)).origin));
const ownAddress = (): string => readAddress(secure(required('address')));
const deployments = values.deployment.map((each) => each.trim()).filter(Boolean);

const describe = (platform: Platform): string[] => [
  `${idOf(platform)}  ${platform.issuer}`,
  `  client ID    ${platform.clientId}`,
  `  deployments  ${platform.deployments.join(', ') || 'none yet: add one with swarmbox lti allow'}`,
  `  login URL    ${platform.loginUrl}`,
  `  token URL    ${platform.tokenUrl}`,
  `  keys URL     ${platform.keysUrl}`,
  `  origins      ${platform.origins.join(', ')}`,
];

function urls(): string[] {
  const tool = { address: ownAddress() };
  return [
    `Tool and redirect URL    ${toolUrl(tool, 'launch')}`,
    `Login URL                ${toolUrl(tool, 'login')}`,
    `Public keyset URL        ${toolUrl(tool, 'keys')}`,
    `Content selection URL    ${toolUrl(tool, 'pick')}`,
  ];
}

const unknownPlatform = (): never =>
  fail(`Name a platform by an ID from swarmbox lti list${operand ? `, not "${operand}"` : ''}.`);

const actions: Readonly<Record<string, (database: Database) => Promise<string[]>>> = {
  async invite(database) {
    const lms = operand ?? fail("Name the LMS's address: swarmbox lti invite https://lms.example.edu --address URL");
    const link = await invite(
      database,
      { address: ownAddress(), origins: originsOf([lms, ...values.origin]) },
      Date.now(),
    );
    return [link, `Give this link to the administrator of ${lms}. It works once, within ${invitationDays} days.`];
  },
  async add(database) {
    const [loginUrl, tokenUrl, keysUrl] = [
      secure(required('login-url')),
      secure(required('token-url')),
      secure(required('keys-url')),
    ];
    const origins = originsOf([...values.origin, loginUrl, tokenUrl, keysUrl]);
    const names = { issuer: required('issuer'), clientId: required('client-id') };
    if (deployments.length === 0) fail('swarmbox lti add needs --deployment');
    const platform = { ...names, address: ownAddress(), origins, deployments, loginUrl, tokenUrl, keysUrl };
    await savePlatform(database, platform);
    const slash = platform.issuer.endsWith('/')
      ? ['Check the issuer: it must match exactly, and few end in a slash.']
      : [];
    return [...describe(platform), ...slash];
  },
  async allow(database) {
    const known = (await platformWith(database, operand ?? '')) ?? unknownPlatform();
    if (deployments.length + values.origin.length === 0) fail('swarmbox lti allow needs --deployment or --origin');
    const platform = {
      ...known,
      deployments: [...new Set([...known.deployments, ...deployments])],
      origins: originsOf([...known.origins, ...values.origin]),
    };
    await savePlatform(database, platform);
    return describe(platform);
  },
  async list(database) {
    const platforms = await allPlatforms(database);
    return platforms.length > 0 ? platforms.flatMap(describe) : ['No LMS is registered.'];
  },
  remove: async (database) =>
    (await removePlatform(database, operand ?? '')) ? [`Removed ${operand}`] : unknownPlatform(),
};

async function run(): Promise<string[]> {
  if (action === 'urls') return urls();
  if (!Object.hasOwn(actions, action) || positionals.length > 2) fail(usage);
  const database = await openServersDatabase(values.database);
  return actions[action]!(database).finally(database.close);
}

process.stdout.write(`${(await run()).map(terminalText).join('\n')}\n`);
