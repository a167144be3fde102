import { NetError, type Process, type Program } from '../../host/index.ts';
import { Channel, second, type Co } from '../../sim/index.ts';
import { untilSignal } from '../shared/daemon.ts';
import { accessTime, clockTime, dateOf } from '../shared/dates.ts';
import { askRedis } from '../redis/client.ts';
import { askSql } from '../sql/client.ts';
import type { Result } from '../sql/model.ts';

/* The example voting app: vote → redis → worker → db → result. The parts find each other by these names. */

const html = { 'content-type': 'text/html; charset=utf-8' };
type Options = readonly [a: string, b: string];
const animals: Options = ['Cats', 'Dogs'];
/** The options in the images tagged `after`. */
const platforms: Options = ['Java', '.NET'];
const options = (self: Process, [a, b]: Options): Options => [
  self.env.get('OPTION_A') ?? a,
  self.env.get('OPTION_B') ?? b,
];

const votePage = ([a, b]: Options, host: string, vote: string | undefined): string => {
  const button = (value: string, name: string): string =>
    `  <button name="vote" value="${value}"${vote === value ? ' disabled' : ''}>${name}</button>\n`;
  return `<!doctype html>
<meta charset="utf-8">
<title>${a} vs ${b}!</title>
<h1>${a} vs ${b}!</h1>
<form method="post">
${button('a', a)}${button('b', b)}</form>
<p>Answered by container ${host}</p>
`;
};

/** Serves the page to vote on, and queues votes in `redis`. */
const voteOn = (choice: Options): Program =>
  function* (self) {
    const say = (text: string): string => `[${dateOf(self.clock.now)} ${clockTime(self.clock.now)} +0000] ${text}\n`;
    let voters = 0;
    self.serve(80, function* ({ method, target, headers, body }, from) {
      let status = 200;
      let chosen: string | undefined;
      if (method === 'POST') {
        chosen = /(?:^|&)vote=(\w+)/.exec(typeof body === 'string' ? body : '')?.[1];
        const voter =
          /voter_id=(\w+)/.exec(headers['cookie'] ?? '')?.[1] ?? self.chance.hex('voter', String(voters++), 15);
        if (chosen === undefined) status = 400;
        else
          try {
            yield* self.printError(say(`[8] [INFO] Received vote for ${chosen}`));
            yield* askRedis(self, 'redis', 6379, ['RPUSH', 'votes', JSON.stringify({ voter_id: voter, vote: chosen })]);
          } catch (error) {
            if (!(error instanceof NetError)) throw error;
            status = 500;
            yield* self.printError(
              `redis.exceptions.ConnectionError: Error ${error.fault === 'no such host' ? '-2 connecting to redis:6379. Name or service not known' : `111 connecting to redis:6379. ${error.fault.replace(/^c/, 'C')}`}.\n`,
            );
          }
      }
      const page =
        status === 200
          ? votePage(options(self, choice), self.space.hostname, chosen)
          : `<h1>${status === 500 ? 'Internal Server Error' : 'Bad Request'}</h1>\n`;
      yield* self.print(
        `${from} - - [${accessTime(self.clock.now)}] "${method} ${target} HTTP/1.1" ${status} ${page.length} "-" "${headers['user-agent'] ?? '-'}"\n`,
      );
      return { status, headers: html, body: page };
    });
    yield* self.printError(
      say('[1] [INFO] Starting gunicorn 22.0.0') +
        say('[1] [INFO] Listening at: http://0.0.0.0:80 (1)') +
        say('[1] [INFO] Using worker: sync') +
        say('[8] [INFO] Booting worker with pid: 8'),
    );
    yield* untilSignal(self);
    return 0;
  };

export const vote = voteOn(animals);
export const voteAfter = voteOn(platforms);

/** Runs SQL on the app's database; undefined while it cannot be reached. */
function* query(self: Process, text: string): Co<readonly Result[] | undefined> {
  const request = { user: 'postgres', password: 'postgres', database: 'postgres', text };
  const answer = yield* askSql(self, 'db', 5432, request);
  return typeof answer === 'string' || 'refused' in answer ? undefined : answer.results;
}

function* untilDatabase(self: Process, say: (text: string) => Co<void>, table: string): Co<void> {
  while (!(yield* query(self, table))) {
    yield* say('Waiting for db\n');
    yield* self.sleep(second);
  }
  yield* say('Connected to db\n');
}

const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;

/** Waits for the next vote. A heartbeat detects a redis server that has disappeared without closing the connection. */
function* nextVote(self: Process, redis: string): ReturnType<typeof askRedis> {
  const beats = new Channel<string>();
  const stop = self.thread(
    (function* () {
      for (;;) {
        yield* self.sleep(10 * second);
        beats.push('PING');
      }
    })(),
  );
  try {
    return yield* askRedis(self, redis, 6379, ['BLPOP', 'votes', '0'], beats);
  } finally {
    stop();
  }
}

/** Moves votes from `redis` to `db`. */
export const worker: Program = function* (self) {
  self.trap('SIGTERM', () => self.signal('SIGKILL'));
  const table = 'CREATE TABLE IF NOT EXISTS votes (id varchar(255) PRIMARY KEY, vote varchar(255))';
  yield* untilDatabase(self, (text) => self.printError(text), table);
  for (;;) {
    const [address] = self.space.lookup('redis') ?? [];
    if (address === undefined) {
      yield* self.printError('System.AggregateException: One or more errors occurred. (Name or service not known)\n');
      return 1;
    }
    yield* self.print(`Found redis at ${address}\n`);
    yield* self.printError('Connecting to redis\n');
    try {
      for (;;) {
        const found = yield* nextVote(self, address);
        if (!Array.isArray(found) || typeof found[1] !== 'string') continue;
        const cast = JSON.parse(found[1]) as { voter_id: string; vote: string };
        yield* self.print(`Processing vote for '${cast.vote}' by '${cast.voter_id}'\n`);
        const [id, choice] = [quoted(cast.voter_id), quoted(cast.vote)];
        // A new database has no table yet. The real worker creates the table when it reconnects.
        const change = `${table}; DELETE FROM votes WHERE id = ${id}; INSERT INTO votes (id, vote) VALUES (${id}, ${choice})`;
        if (yield* query(self, change)) continue;
        yield* self.print('Reconnecting DB\n');
        yield* untilDatabase(self, (text) => self.printError(text), table);
        yield* query(self, change);
      }
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      yield* self.printError('Waiting for redis\n');
      yield* self.sleep(second);
      yield* self.print('Reconnecting Redis\n');
    }
  }
};

const resultPage = ([a, b]: Options, shares: readonly [string, string], total: string): string => `<!doctype html>
<meta charset="utf-8">
<title>${a} vs ${b}: the result</title>
<h1>${a} ${shares[0]}, ${b} ${shares[1]}</h1>
<p>${total}</p>
<script src="app.js"></script>
`;

/** The page after its script has inserted the votes from the server. */
function filledPage(names: Options, votes: readonly [number, number]): string {
  const total = votes[0] + votes[1];
  const share = (n: number): string => `${total === 0 ? '50.0' : ((n / total) * 100).toFixed(1)}%`;
  const count = total === 0 ? 'No votes yet' : `${total} vote${total === 1 ? '' : 's'}`;
  return resultPage(names, [share(votes[0]), share(votes[1])], count);
}

/**
 * Serves the result, from the votes in `db`. Without a browser, the page shows no votes, because `curl` runs no script.
 */
const resultOn = (choice: Options): Program =>
  function* (self) {
    self.serve(80, function* () {
      const [found] = (yield* query(self, 'SELECT vote FROM votes')) ?? [];
      const rows = found && 'rows' in found ? found.rows : [];
      const count = (option: string): number => rows.filter(([cast]) => cast === option).length;
      const names = options(self, choice);
      return {
        status: 200,
        headers: html,
        body: resultPage(names, ['{{aPercent}}%', '{{bPercent}}%'], '{{total}} votes'),
        filled: filledPage(names, [count('a'), count('b')]),
      };
    });
    yield* self.print('App running on port 80\n');
    self.thread(untilDatabase(self, (text) => self.print(text), 'SELECT 1'));
    yield* untilSignal(self);
    return 0;
  };

export const result = resultOn(animals);
export const resultAfter = resultOn(platforms);
