import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { split } from '../../../../src/emulator/images/sql/script.ts';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/* The expected texts are those of PostgreSQL 15.20 and MySQL 8.4.2. */

const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'sql'));
const run = async (line: string) => (await runCommand(lab, 'swarm-manager', `exec 2>&1\n${line}`)).stdout;
const feed = (client: string, script: string) => run(`${client} <<'END'\n${script}\nEND`);
const psql = 'docker exec -i pg psql -U postgres -qAt';
const pgDump = 'docker exec pg pg_dump -U postgres';
const mysql = 'docker exec -i -e MYSQL_PWD=p my mysql -N';
const mysqlDump = 'docker exec -e MYSQL_PWD=p my mysqldump';

beforeAll(async () => {
  await run(`docker run -d --name pg -e POSTGRES_PASSWORD=p postgres:16
    docker run -d --name my -e MYSQL_ROOT_PASSWORD=p -e MYSQL_DATABASE=shop mysql:8.4; sleep 10`);
  await feed(
    psql,
    String.raw`create table orders (id serial primary key, customer varchar(40) not null, total decimal(8, 2) default 0,
      paid boolean default false, note text unique);
    create index on orders (customer);
    insert into orders (customer, total, note) values ('a  and b;', 3.5, E'it''s\t\\'), ('김', 10, null), ('c', 1, '');
    delete from orders where id >= 3;`,
  );
  await feed(
    `${mysql} shop`,
    String.raw`create table orders (id integer auto_increment, customer varchar(40) not null, paid boolean default 0,
      primary key (id), key by_name (customer));
    insert into orders (customer) values ('it\'s; "x"'), ("b");`,
  );
});

describe('pg_dump', () => {
  test('keeps types, defaults, sequences and keys', async () => {
    const dump = await run(pgDump);
    for (const part of [
      `CREATE TABLE public.orders (
    id integer NOT NULL,
    customer character varying(40) NOT NULL,
    total numeric(8,2) DEFAULT 0,
    paid boolean DEFAULT false,
    note text
);`,
      "ALTER TABLE ONLY public.orders ALTER COLUMN id SET DEFAULT nextval('public.orders_id_seq'::regclass);",
      "COPY public.orders (id, customer, total, paid, note) FROM stdin;\n1\ta  and b;\t3.50\tf\tit's\\t\\\\\n2\t김\t10.00\tf\t\\N\n\\.\n",
      "SELECT pg_catalog.setval('public.orders_id_seq', 3, true);",
      'ALTER TABLE ONLY public.orders\n    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);',
      'CREATE INDEX orders_customer_idx ON public.orders USING btree (customer);',
    ])
      expect(dump).toContain(part);
  });

  test.each([
    ['plain', '', 'cat'],
    ['inserts', '--inserts', 'cat'],
    ['clean', '--column-inserts --clean --if-exists', 'cat'],
    ['windows', '', String.raw`sed 's/$/\r/'`],
  ])('a %s dump restores the same database, which goes on counting', async (name, flags, filter) => {
    const restore = `${pgDump} ${flags} | ${filter} | ${psql} -v ON_ERROR_STOP=1 ${name} > /dev/null`;
    expect(await run(`${psql} -c 'create database ${name}'; ${restore}; ${pgDump} ${name}`)).toBe(await run(pgDump));
    const insert = "insert into orders (customer) values ('d'); select id, total from orders where customer = 'd';";
    expect(await feed(`${psql} ${name}`, insert)).toBe('4|0.00\n');
  });

  test('restoring over the tables fails as on a real server, unless the dump drops them', async () => {
    expect(await run(`${pgDump} | ${psql} > /dev/null`)).toMatch(
      /^ERROR: {2}relation "orders" already exists\n[^]*"orders_pkey"\n[^]*multiple primary keys/,
    );
    expect(
      await run(`${pgDump} -c > dump.sql; ${psql} < dump.sql > /dev/null; ${psql} -c 'select count(*) from orders'`),
    ).toBe('2\n');
  });
});

test('mysqldump keeps types and keys, and restores over the tables', async () => {
  const dump = await run(`${mysqlDump} -B shop | tee dump.sql`);
  expect(dump).toContain(
    'CREATE TABLE `orders` (\n  `id` int NOT NULL AUTO_INCREMENT,\n  `customer` varchar(40) NOT NULL,\n  `paid` tinyint(1) DEFAULT 0,\n  PRIMARY KEY (`id`),\n  KEY `by_name` (`customer`)\n) ENGINE=InnoDB AUTO_INCREMENT=3 ',
  );
  expect(dump).toContain(String.raw`VALUES (1,'it\'s; \"x\"',0),(2,'b',0);`);
  expect(await run(`${mysql} < dump.sql; ${mysqlDump} -B shop`)).toBe(dump);
});

test.each([
  [String.raw`${psql} -c 'select 1' -c '\dt'`, '1\npublic|orders|table|postgres\n'],
  [String.raw`echo 'select 1; \dt' | ${psql}`, '1\npublic|orders|table|postgres\n'],
  [String.raw`printf '\\dt\nselect 1;' | ${psql}`, 'public|orders|table|postgres\n1\n'],
  [String.raw`${psql} -c '\foo'`, 'invalid command \\foo\n'],
  [`${psql} -c 'selec 1'`, 'ERROR:  syntax error at or near "selec"\n'],
  [`${psql} -c 'show tables'`, 'ERROR:  unrecognized configuration parameter "tables"\n'],
  [`${psql} -c 'drop table if exists nosuch'`, ''],
  [`${psql} -c "update orders set id = 'x'"`, 'ERROR:  invalid input syntax for type integer: "x"\n'],
  [
    `${mysql} shop -e 'update orders set customer = null'`,
    "ERROR 1048 (23000) at line 1: Column 'customer' cannot be null\n",
  ],
  [String.raw`printf 'use shop\nselect count(*) from orders;' | ${mysql}`, '2\n'],
])('%s prints %j', async (line, printed) => {
  expect(await run(line)).toBe(printed);
});

test.each([
  [psql, String.raw`select 1; \di orders`],
  [psql, String.raw`\timing`],
  [psql, 'select current_date;'],
  [psql, 'reindex table orders;'],
  [psql, 'alter table orders rename to old;'],
  [psql, 'create view v as select 1;'],
  [psql, "insert into orders (customer) values ('e') returning id;"],
  [mysql, 'describe shop.orders;'],
  [mysql, 'select user from mysql.user;'],
  [mysql, String.raw`select 1\G`],
  [mysql, 'source /dump.sql'],
])("%s says that %s isn't emulated", async (client, script) => {
  expect(await feed(client, script)).toContain('is not emulated by Swarmbox');
});

test('a script is split in the same way wherever a pipe interrupts it', async () => {
  const piece = fc.constantFrom(
    "select 'a;''b';",
    '-- a; comment\n',
    '/* ; */',
    '\\dt\n',
    'select\n1',
    'do $$ a; b $$;',
    "copy t from stdin;\nit's;\n\\.\n",
    '\n',
  );
  const script = fc.array(piece).map((pieces) => pieces.join(' ').replaceAll('1 copy', '1; copy'));
  await fc.assert(
    fc.property(script, fc.nat(), (text, n) => {
      const at = n % (text.length + 1);
      const first = split(text.slice(0, at), 'postgres', false);
      const second = split(first.rest + text.slice(at), 'postgres');
      expect([...first.pieces, ...second.pieces]).toEqual(split(text, 'postgres').pieces);
    }),
  );
});
