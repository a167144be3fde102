import { done, parts, syntaxError, unquoted } from './model.ts';
import { allPrivileges, type MysqlAccess } from './mysql-access.ts';
import type { Session, Statement } from './session.ts';

/* MySQL's statements about accounts and privileges (recording 222). */

type Client = Session<MysqlAccess>;

interface Account {
  readonly user: string;
  readonly host: string;
  readonly exists: boolean;
  /** The password that the statement gives it. */
  readonly password: string | undefined;
}

/** Reads `'joe'@'%'`, and the IDENTIFIED clause after it. */
function accountIn(session: Client, text: string): Account {
  const { access } = session;
  const plain = (word: string): string =>
    word.startsWith("'") ? String(session.valueOf(word)) : word.replaceAll('`', '');
  const [, name = '', place = '%'] = /^([^ @]*)(?:@(\S+))?/.exec(text) ?? [];
  const isSelf = /^(user\(\)|current_user(\(\))?)$/i.test(name);
  const [user, host] = isSelf ? [access.user, access.host ?? '%'] : [plain(name), plain(place)];
  const [, password] = / identified (?:with \S+ )?(?:by|as) ('\d+')/i.exec(text) ?? [];
  return { user, host, exists: access.accounts.has(user, 'HOST', host), password: password && plain(password) };
}

function demandControl({ access }: Client): void {
  if (!access.holds('CREATE USER'))
    access.accounts.deny(
      '1227 (42000): Access denied; you need (at least one of) the CREATE USER privilege(s) for this operation',
    );
}

/** Creates an account, or changes its password. */
function store({ access: { accounts } }: Client, { user, host, password }: Account): void {
  accounts.grant(user, 'HOST', host);
  accounts.passwords.set(user, password ?? accounts.passwords.get(user) ?? '');
}

function drop({ access: { accounts } }: Client, { user, host }: Account): void {
  accounts.revoke(user, 'HOST', host);
  if (!accounts.has(user, 'HOST')) accounts.remove(user);
}

/** MySQL 8 no longer creates accounts with GRANT. */
const grantCreates = ({ facts }: Client): boolean => !/^[89]\./.test(String(facts['version()']));

export const userStatements: readonly Statement<MysqlAccess>[] = [
  [
    /^(create|alter|drop) user (if (?:not )?exists )?(.+)$/i,
    (session, [word = '', ifExists, list = '']) => {
      const { accounts, user: self } = session.access;
      const verb = word.toUpperCase();
      for (const account of parts(list).map((text) => accountIn(session, text))) {
        const { user, host, exists } = account;
        if (verb !== 'ALTER' || user !== self) demandControl(session);
        if (exists === (verb === 'CREATE')) {
          if (ifExists && !accounts.isLenient) continue;
          accounts.deny(`1396 (HY000): Operation ${verb} USER failed for '${user}'@'${host}'`);
        }
        (verb === 'DROP' ? drop : store)(session, account);
      }
      return done(`${verb} USER`);
    },
  ],
  [
    /^set password(?: for (\S+?))? ?= ?(?:password ?\()?('\d+')/i,
    (session, [name = 'user()', password = '']) => {
      const account = accountIn(session, `${name} identified by ${password}`);
      if (account.user !== session.access.user) session.access.demand('UPDATE', 'mysql');
      if (!account.exists) session.access.accounts.deny("1133 (42000): Can't find any matching row in the user table");
      store(session, account);
      return done('SET PASSWORD');
    },
  ],
  [
    /^(grant|revoke) ([a-z_, ]+?) on (?:table )?(\S+) (?:to|from) (.+?)( with grant option)?$/i,
    (session, [verb = '', privileges = '', target = '', list = '', passesOn]) => {
      const { access } = session;
      const { accounts } = access;
      const [table = '', database = session.database] = target.replaceAll('`', '').split('.').reverse();
      const isGrant = /^g/i.test(verb);
      const named = /^all\b/i.test(privileges) ? allPrivileges : parts(privileges.toUpperCase());
      const words = [...named.filter((word) => word !== 'USAGE'), ...(passesOn ? ['GRANT OPTION'] : [])];
      if (!access.holds('GRANT OPTION', database, table)) accounts.deny(access.denialOf(database));
      for (const account of parts(list).map((text) => accountIn(session, text))) {
        const { user, host, exists, password } = account;
        if (password !== undefined && !grantCreates(session))
          accounts.deny(`1064 (42000): ${syntaxError('IDENTIFIED BY')}`);
        else if (password !== undefined) store(session, account);
        else if (!exists && isGrant)
          accounts.deny(
            grantCreates(session)
              ? "1133 (42000): Can't find any matching row in the user table"
              : '1410 (42000): You are not allowed to create a user with GRANT',
          );
        else if (!exists)
          accounts.deny(`1141 (42000): There is no such grant defined for user '${user}' on host '${host}'`);
        for (const word of words) accounts[isGrant ? 'grant' : 'revoke'](user, word, `${database}.${unquoted(table)}`);
      }
      return done(verb.toUpperCase());
    },
  ],
];
