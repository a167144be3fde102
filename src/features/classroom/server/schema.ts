/* The tables, in the SQL that SQLite and PostgreSQL share. Times are milliseconds since 1970. */

type Dialect = 'sqlite' | 'postgres';
/** The two have no JSON functions in common. */
type Sql = string | Readonly<Record<Dialect, string>>;

/** The tables of version 1. The first holds the version, and is looked at before the others are made. */
const tables = [
  `CREATE TABLE IF NOT EXISTS schema_version (version INTEGER NOT NULL)`,
  // Keys and tokens are stored as hashes: a reader of the database cannot act as a teacher or learner.
  `CREATE TABLE IF NOT EXISTS classes (
    code TEXT PRIMARY KEY, key_hash TEXT NOT NULL, settings TEXT NOT NULL, door_open INTEGER NOT NULL,
    created BIGINT NOT NULL, used BIGINT NOT NULL, delete_at BIGINT NOT NULL)`,
  `CREATE TABLE IF NOT EXISTS learners (
    id TEXT PRIMARY KEY, class TEXT NOT NULL, token_hash TEXT NOT NULL UNIQUE, name TEXT NOT NULL, teacher INTEGER NOT NULL,
    joined BIGINT NOT NULL, seen BIGINT NOT NULL, batch BIGINT NOT NULL, lab BIGINT NOT NULL, inputs INTEGER NOT NULL, now BIGINT NOT NULL,
    hand INTEGER NOT NULL, agreed INTEGER NOT NULL, standing TEXT, held TEXT, held_since BIGINT, UNIQUE (class, name))`,
  `CREATE TABLE IF NOT EXISTS labs (
    learner TEXT NOT NULL, lab BIGINT NOT NULL, lesson TEXT, header TEXT NOT NULL,
    PRIMARY KEY (learner, lab))`,
  `CREATE TABLE IF NOT EXISTS lines (
    learner TEXT NOT NULL, lab BIGINT NOT NULL, first INTEGER NOT NULL, since BIGINT NOT NULL, lines TEXT NOT NULL,
    PRIMARY KEY (learner, lab, first))`,
  `CREATE TABLE IF NOT EXISTS actions (
    class TEXT NOT NULL, n INTEGER NOT NULL, body TEXT NOT NULL, PRIMARY KEY (class, n))`,
  `CREATE INDEX IF NOT EXISTS classes_delete_at ON classes (delete_at)`,
];

/**
 * What later versions changed: the first entry leads from version 1 to 2. Entries never change, since databases that went
 * through them exist. A column that is added needs a default.
 */
const changes: readonly (readonly Sql[])[] = [
  [
    // How far a learner came in each lesson. Until then, only the lab of the present lesson told.
    `CREATE TABLE records (
      learner TEXT NOT NULL, lesson TEXT NOT NULL, began BIGINT NOT NULL, body TEXT NOT NULL,
      PRIMARY KEY (learner, lesson))`,
    `INSERT INTO records (learner, lesson, began, body)
      SELECT learners.id, labs.lesson, learners.joined, learners.standing
      FROM learners JOIN labs ON labs.learner = learners.id AND labs.lab = learners.lab
      WHERE labs.lesson IS NOT NULL AND learners.standing IS NOT NULL`,
    'ALTER TABLE learners ADD COLUMN hand_since BIGINT',
  ],
  ['ALTER TABLE learners ADD COLUMN too_large INTEGER NOT NULL DEFAULT 0'],
  // When a learner was removed, and the name that they had. Both are null while they're in the class.
  ['ALTER TABLE learners ADD COLUMN removed BIGINT', 'ALTER TABLE learners ADD COLUMN removed_name TEXT'],
  [
    'ALTER TABLE learners ADD COLUMN identity TEXT',
    'ALTER TABLE learners ADD COLUMN extra_minutes INTEGER NOT NULL DEFAULT 0',
    // A learner's other tokens: the one in the link that the teacher hands out, and those of merged learners.
    'CREATE TABLE tokens (hash TEXT PRIMARY KEY, learner TEXT NOT NULL)',
    'CREATE INDEX tokens_learner ON tokens (learner)',
    // A copy of what a learner's browsers store, for their other devices.
    `CREATE TABLE work (
      learner TEXT NOT NULL, name TEXT NOT NULL, version BIGINT NOT NULL, body TEXT NOT NULL,
      PRIMARY KEY (learner, name))`,
    `CREATE TABLE assignments (
      class TEXT NOT NULL, item TEXT NOT NULL, created BIGINT NOT NULL, body TEXT NOT NULL, PRIMARY KEY (class, item))`,
    // Labs that count toward marks. The result is null until the lab has been replayed, and never changes afterwards.
    `CREATE TABLE submissions (
      id TEXT PRIMARY KEY, learner TEXT NOT NULL, item TEXT NOT NULL, part TEXT NOT NULL, received BIGINT NOT NULL,
      file TEXT, result TEXT, body TEXT NOT NULL)`,
    // The gradebook reads only this index, which spares it the labs.
    'CREATE INDEX submissions_learner ON submissions (learner, received, item, part, file, result)',
    'CREATE INDEX submissions_waiting ON submissions (received) WHERE result IS NULL',
    // The incidents of exams were labs with negative numbers, named shift/ID/INDEX.
    `INSERT INTO submissions (id, learner, item, part, received, body)
      SELECT labs.learner || ' ' || labs.lesson, labs.learner, substr(labs.lesson, 1, length(labs.lesson) - 2),
        substr(labs.lesson, length(labs.lesson)), records.began,
        '{"outcome":"' || CASE WHEN records.body LIKE '%"outcome":"resolved"%' THEN 'resolved' ELSE 'gaveUp' END
          || '","header":' || labs.header || ',"lines":"' || lines.lines || '"}'
      FROM labs JOIN lines ON lines.learner = labs.learner AND lines.lab = labs.lab
      JOIN records ON records.learner = labs.learner AND records.lesson = labs.lesson WHERE labs.lab < 0`,
    `INSERT INTO assignments (class, item, created, body)
      SELECT class, item, min(received), '{"isExam":true}'
      FROM submissions JOIN learners ON learners.id = submissions.learner GROUP BY class, item`,
    'DELETE FROM lines WHERE lab < 0',
    'DELETE FROM labs WHERE lab < 0',
  ],
  [
    // Both are null unless the class has an assistant's link.
    'ALTER TABLE classes ADD COLUMN assistant_salt TEXT',
    'ALTER TABLE classes ADD COLUMN assistant_hash TEXT',
    // The name without the number that a namesake gets. It's null for those who joined before it was recorded.
    'ALTER TABLE learners ADD COLUMN real_name TEXT',
    // A learner's own due date for an assignment, and the mark that the teacher has given them.
    `CREATE TABLE adjustments (
      learner TEXT NOT NULL, item TEXT NOT NULL, due BIGINT, override TEXT, PRIMARY KEY (learner, item))`,
    // Each assignment listed the learners whose due date was waived. A waiver is now a due date in the year 3000.
    {
      sqlite: `INSERT INTO adjustments (learner, item, due)
        SELECT id, item, 32503680000000 FROM assignments JOIN learners USING (class)
        WHERE id IN (SELECT value FROM json_each(body, '$.excused'))`,
      postgres: `INSERT INTO adjustments (learner, item, due)
        SELECT id, item, 32503680000000 FROM assignments JOIN learners USING (class)
        WHERE jsonb_exists(CAST(body AS jsonb) -> 'excused', id)`,
    },
    {
      sqlite: `UPDATE assignments SET body = json_remove(body, '$.excused')`,
      postgres: `UPDATE assignments SET body = CAST(CAST(body AS jsonb) - 'excused' AS TEXT)`,
    },
  ],
  [
    // LTI. The server's own key is made when it's first needed.
    'CREATE TABLE lti_keys (id INTEGER PRIMARY KEY, jwk TEXT NOT NULL)',
    'CREATE TABLE lti_invitations (hash TEXT PRIMARY KEY, expires BIGINT NOT NULL, body TEXT NOT NULL)',
    'CREATE TABLE lti_platforms (id TEXT PRIMARY KEY, issuer TEXT NOT NULL, body TEXT NOT NULL)',
    // The launches that have been accepted, for as long as they could be replayed.
    'CREATE TABLE lti_nonces (nonce TEXT PRIMARY KEY, expires BIGINT NOT NULL)',
    `CREATE TABLE lti_courses (
      class TEXT PRIMARY KEY, platform TEXT NOT NULL, deployment TEXT NOT NULL, context TEXT NOT NULL,
      title TEXT NOT NULL, UNIQUE (platform, deployment, context))`,
    // A subject is the platform's ID for a person. After a merge, two of them lead to one learner.
    'CREATE TABLE lti_users (class TEXT NOT NULL, subject TEXT NOT NULL, learner TEXT NOT NULL, PRIMARY KEY (class, subject))',
    // The keys that a launch gives to teachers and assistants.
    'CREATE TABLE lti_staff (hash TEXT PRIMARY KEY, class TEXT NOT NULL, expires BIGINT NOT NULL)',
    // A line item is a column of the platform's gradebook. It's null for an activity without one.
    `CREATE TABLE lti_links (
      class TEXT NOT NULL, link TEXT NOT NULL, item TEXT NOT NULL, line_item TEXT, title TEXT NOT NULL,
      PRIMARY KEY (class, link))`,
    // The queue of scores. A row has the latest score only, and is waiting while its stamp is above `delivered`.
    `CREATE TABLE lti_scores (
      class TEXT NOT NULL, link TEXT NOT NULL, subject TEXT NOT NULL, body TEXT NOT NULL, stamp BIGINT NOT NULL,
      delivered BIGINT NOT NULL, retry_at BIGINT NOT NULL, attempts INTEGER NOT NULL, problem TEXT, detail TEXT,
      PRIMARY KEY (class, link, subject))`,
    'CREATE INDEX lti_scores_waiting ON lti_scores (retry_at) WHERE stamp > delivered',
  ],
  [
    // A class used to be deleted when it ended. It now becomes read-only then, and has a date for its deletion only if
    // its teacher has chosen one, or if it's an unfinished import.
    'DROP INDEX IF EXISTS classes_delete_at',
    'ALTER TABLE classes RENAME COLUMN delete_at TO ends_at',
    'ALTER TABLE classes ADD COLUMN delete_at BIGINT',
    `UPDATE classes SET delete_at = ends_at WHERE code LIKE 'IMPORTING %'`,
    // What all servers of the database share, such as the password that the first of them has made.
    'CREATE TABLE server_settings (name TEXT PRIMARY KEY, value TEXT NOT NULL)',
    // The IDs of the learners who were merged into this one, with a space before each.
    `ALTER TABLE learners ADD COLUMN former_ids TEXT NOT NULL DEFAULT ''`,
    // Whether the platform has been told of a submission. Until now, each score counted as one.
    'ALTER TABLE lti_scores ADD COLUMN submitted INTEGER NOT NULL DEFAULT 0',
    'UPDATE lti_scores SET submitted = 1 WHERE delivered > 0',
  ],
  [
    // 1 if the platform may take any score above zero for a pass.
    'ALTER TABLE lti_links ADD COLUMN pass_fail INTEGER NOT NULL DEFAULT 0',
    // The withdrawals that this database has seen: see withdrawals.ts. Archives leave them out.
    'CREATE TABLE withdrawals (id TEXT PRIMARY KEY, class TEXT NOT NULL, body TEXT NOT NULL)',
  ],
];

/** The tables that tie a class to a course of an LMS, by their column `class`. Archives leave them out. */
export const ltiTables = ['lti_courses', 'lti_users', 'lti_staff', 'lti_links', 'lti_scores'] as const;

/** The tables whose column `learner` says whom a row belongs to. */
export const learnerTables = ['lines', 'labs', 'records', 'tokens', 'work', 'submissions', 'adjustments'] as const;

/** How to find out the version of a database. */
export const versionTable = tables[0]!;

/**
 * The statements that bring a database up to date, a new one too.
 *
 * @param stored its version; undefined: it is new
 * @throws Error where a later release wrote it
 */
export function upToDate(dialect: Dialect, stored: number | undefined, since = changes): readonly string[] {
  const version = since.length + 1;
  if (stored === version) return [];
  if (stored !== undefined && stored > version)
    throw new Error(
      `A newer release of Swarmbox has upgraded it to database version ${stored}. This one reads versions up to ${version}.`,
    );
  return [
    ...(stored === undefined ? tables : []),
    ...since
      .slice((stored ?? 1) - 1)
      .flatMap((change) => change.map((sql) => (typeof sql === 'string' ? sql : sql[dialect]))),
    'DELETE FROM schema_version',
    `INSERT INTO schema_version VALUES (${version})`,
  ];
}
