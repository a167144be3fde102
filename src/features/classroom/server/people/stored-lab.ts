import { isSolutionKey } from '../../../../client/storage/saved-lab.ts';
import type { StoredLab } from '../../model/marks/stored-lab.ts';
import type { SentLab } from '../../model/protocol.ts';
import { readLabBody } from '../../model/work/entries.ts';
import type { Database } from '../database.ts';
import { Refused } from '../refused.ts';
import type { StoredLearner } from '../rows.ts';

/** A lab is named after its lesson. A class link's seed or a revision may follow, after a space. */
async function newestCopy(database: Database, learner: string, lesson: string): Promise<string | undefined> {
  const entries = await database.read<{ name: string; body: string }>(
    `SELECT name, body FROM work WHERE learner = $1 AND substr(name || ' ', 1, length(CAST($2 AS TEXT))) = $2`,
    learner,
    `${lesson} `,
  );
  const labs = entries.flatMap(({ name, body }) => (isSolutionKey(name) ? [] : (readLabBody(body) ?? [])));
  return labs.sort((a, b) => b.saved - a.saved)[0]?.text;
}

/** A learner's lab in one lesson, whether or not they're still there. */
export async function storedLab(database: Database, code: string, learner: string, lesson: string): Promise<StoredLab> {
  const [of] = await database.read<StoredLearner>(
    'SELECT * FROM learners WHERE id = $1 AND class = $2 AND removed IS NULL',
    learner,
    code,
  );
  if (!of) throw new Refused('no such learner');
  const [lab] = await database.read<{ lab: number; header: string }>(
    'SELECT lab, header FROM labs WHERE learner = $1 AND lesson = $2',
    learner,
    lesson,
  );
  const isCurrent = lab?.lab === of.lab;
  if (isCurrent && of.too_large === 1) throw new Refused('too large');
  const copy = await newestCopy(database, learner, lesson);
  const sent = lab && {
    header: JSON.parse(lab.header) as SentLab['header'],
    parts: await database.read<SentLab['parts'][number]>(
      'SELECT first, since, lines FROM lines WHERE learner = $1 AND lab = $2 ORDER BY first',
      learner,
      lab.lab,
    ),
    ...(isCurrent && { now: of.now }),
  };
  return { ...(copy !== undefined && { copy }), ...(sent && { sent }) };
}
