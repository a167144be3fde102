import type { Text } from '../../i18n/text.ts';
import { allSentences } from '../../lessons/checks/catalog.ts';

/* The keys, placeholders and plurals that the checks' sentences had in version 0.1.0. Translators' files still contain them. */

/** The table that had a sentence, its group now, and its key. `OLD=NEW` is a key that has changed. */
const moved = [
  ['check.backups', 'goals', 'condition=backedUp'],
  ['check.backups', 'messages', 'missing=noBackup other=incompleteBackup open=inconsistentBackup'],
  ['check.deployments', 'goals', 'inStack redeployed=stackRedeployed workersActive pushed'],
  ['check.deployments', 'messages', 'notInStack notRedeployed notPushed'],
  [
    'check.fields',
    'terms',
    `replicas image=spec-image restart.condition=restart-condition restart.delay=restart-delay
    restart.maxAttempts=restart-max-attempts update.delay=update-delay
    update.parallelism=update-parallelism update.order=update-order
    update.failureAction=update-failure-action limits.memory=limit-memory
    reservations.memory=reserve-memory placement.maxPerNode=replicas-max-per-node
    placement.spread=placement-pref endpoint.mode=endpoint-mode health.command=health-cmd
    workerToken=worker-token managerToken=manager-token taskHistory=task-history-limit autolock`,
  ],
  [
    'check.messages',
    'messages',
    `notTurnedAway=notRefused fellIll=tooFewReplaced noneFellIll=noneReplaced sick=faultyRunning
    bodies=containersOnHost noRoom=diskFull notSole=nameTaken noDetour=notThroughMesh notRang=notFiring
    notOutlasted=notReused notOutlived=notSurvived shut=wrongPassword`,
  ],
  [
    'check.probeConditions',
    'goals',
    'exists=hostFileExists contains=hostFileContains succeeds exits prints printsAndExits',
  ],
  [
    'check.probes',
    'messages',
    `reading=readingFile noFile=noHostFile lacks=hostFileLacks notRun hostOff timedOut silent otherOutput
    otherExit`,
  ],
  [
    'check.repairs',
    'messages',
    `tooFew recreated removed images notReady notHeard unreachable evenManagers otherService
    shutPort=notPublished unanswered=someUnanswered notWorking notYetSteady`,
  ],
  ['check.upgrades', 'goals', 'oneAlive=oneOnReadyNode alive=onReadyNodes oneEngine allEngines otherEngines'],
  ['check.upgrades', 'messages', 'notAlive=notOnReadyNodes oldEngine majority stopped=tooFewStopped'],
  ['condition.bounds', 'terms', '==exactly <=lessThan <==atMost >=moreThan >==atLeast'],
  ['condition.combined', 'goals', 'seen never lasting'],
  ['condition.described', 'goals', 'seen=see never=avoid'],
  ['condition.drivers', 'terms', 'overlay bridge'],
  ['condition.kinds', 'terms', 'secret config volume bind'],
] as const;

/** The former place of each sentence that has moved, such as `['check', 'repairs', 'tooFew']`. */
export function movedSentences(): { path: string[]; sentence: Text }[] {
  return moved.flatMap(([table, group, keys]) => {
    const sentences = allSentences(group);
    return keys.split(/\s+/).map((key) => {
      const [old, current = old] = key.split(/=(?=\w)/) as [string, string?];
      return { path: [...table.split('.'), old], sentence: sentences[current]! };
    });
  });
}

/** The placeholders that were single letters, with the names that each has now. */
const letters: Readonly<Record<string, readonly string[]>> = {
  S: ['service'],
  H: ['host'],
  N: ['network'],
  P: ['proxy', 'monitor', 'event'],
  V: ['volume', 'secret', 'config', 'stack', 'container', 'source', 'archive'],
  p: ['port'],
  r: ['role', 'reachable'],
  d: ['answering'],
  k: ['others'],
};

/** `{n:is/are}` chose a word, and `{n|task/tasks}` put the number before it. Korean particles look the same, and stay. */
const withCurrentPlurals = (template: string): string =>
  template.replace(
    /\{(\w+)(:|\|(?![가-힣]))([^/|}]+)\/([^|}]+)\}/g,
    (_, name: string, sign: string, one: string, many: string) =>
      `${sign === '|' ? `{${name}} ` : ''}{${name}|${one}|${many}}`,
  );

/** A translation of a sentence, written as its current English is. */
export function upgradeTranslation(own: string, english: string): string {
  const named = own.replace(
    /(?<=\{)[A-Za-z]\b/g,
    (letter) => letters[letter]?.find((name) => english.includes(`{${name}`)) ?? letter,
  );
  // Some goals used to put their values between backticks themselves.
  return withCurrentPlurals(named).replace(/`(\{\w+\})`/g, (code, bare: string) =>
    english.includes(code) ? code : bare,
  );
}
