import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { MemoryFolder } from '../../src/course/files/memory-folder.ts';
import { readLessonFolder } from '../../src/course/read/lesson-folder.ts';
import { readExercise } from '../../src/lessons/formats/exercise/index.ts';
import { fullBuilder } from '../../src/lessons/formats/full-builder.ts';
import { parseProgress } from '../../src/lessons/model/progress.ts';
import { englishChecks, englishSections } from '../../src/site/render/interface-strings.ts';
import type { WordTree } from '../../src/ui/words/current-translation.ts';
import { mistakeLine, type MistakeWords } from '../../src/validation/mistake.ts';
import { readInterface } from '../support/interface.ts';

/* The stored files are exactly what `swarmbox translate` wrote in each release. Add one with every release. */

/** The keys whose translations have no effect any more. Each one that is added here costs translators some work. */
const outdated: Readonly<Record<string, readonly string[]>> = {
  '0.1.0': [
    'common.mapMenu',
    'common.layers',
    'common.noSwarmDo',
    'common.tools',
    'common.toolsOf',
    'common.newVersion',
    'common.oldVersion',
    'common.pastTask',
    'common.replicated',
    'common.global',
    'common.job',
    'common.overlay',
    'common.otherEncoding',
    'common.forward.command',
    'common.nextStep',
    'condition.kinds.tmpfs',
    'condition.bounds.!=',
    'condition.combined.both',
    'recall.withValues',
    'recall.valueAs',
    'recall.beforeLast',
    'recall.placeholders',
    'sharing.secretKinds',
    'mapLayer',
    'review.later',
    'review.waiting',
    'review.neededHelp',
    'review.dueLater',
    'review.solvedToday',
    'playground.hostsTitle',
    'playground.stackTitle',
    'playground.stackIntro',
    'playground.stackField',
    'playground.stackName',
    'playground.invalidStackName',
    'playground.stackTooLarge',
    'playground.linkTitle',
    'playground.linkIntro',
    'playground.longLink',
    'playground.link',
    'playground.markdown',
    'playground.linkText',
    'playground.deployIt',
    'rehearsal.empty.stack',
    'class.leaveWhenDone',
    'class.expires',
    'class.expiresSoon',
    'class.endSure',
    'class.endNow',
    'class.claims',
    'class.otherEncoding',
    'mark.keptUntil',
    'mark.dueAfterEnd',
    'mark.emptyCells',
    'people.saveLink',
    'people.signOut',
    'people.signOutSure',
    'people.signOutNow',
    'people.signingOut',
    'people.signedOut',
    'roster.faults.encoding',
    'roster.faults.ambiguous',
    'term.keep',
    'term.lastDayHelp',
    'term.keptUntil',
    'term.keptWhileUsed',
    'mistake.wanted.hosts',
    'mistake.others.notACheck',
    'mistake.others.similarCheck',
    'mistake.others.unknownCheck',
    'mistake.others.checkForm',
    'mistake.others.noManager',
    'mistake.others.unknownFault',
    'mistake.others.relativePath',
  ],
  '1.0.0': [
    'common.mapMenu',
    'common.diagrams.open',
    'common.stillReady',
    'common.otherEncoding',
    'common.nextStep',
    'recall.withValues',
    'recall.valueAs',
    'recall.beforeLast',
    'recall.placeholders',
    'sharing.secretKinds',
    'swarmDiagram.tasks',
    'swarmDiagram.containers',
    'swarmDiagram.noContainers',
    'swarmDiagram.labels',
    'replicasDiagram.health.checks',
    'replicasDiagram.update.old',
    'replicasDiagram.update.new',
    'replicasDiagram.update.abandoned',
    'replicasDiagram.update.previous',
    'replicasDiagram.says.nobodyTakesOver',
    'replicasDiagram.says.abandoned',
    'replicasDiagram.says.neverPassed',
    'replicasDiagram.says.excused',
    'placementDiagram.banner',
    'placementDiagram.placed',
    'placementDiagram.pending',
    'placementDiagram.has.onlyFree',
    'placementDiagram.free',
    'placementDiagram.reserved',
    'placementDiagram.unnamedTasks',
    'placementDiagram.others',
    'placementDiagram.otherCount',
    'placementDiagram.group',
    'placementDiagram.noGroup',
    'placementDiagram.idle',
    'managersDiagram.tally',
    'managersDiagram.runs',
    'managersDiagram.runsMany',
    'networksDiagram.overview',
    'networksDiagram.browser',
    'networksDiagram.headings.request',
    'networksDiagram.headings.lastOne',
    'networksDiagram.headings.failedOne',
    'networksDiagram.headings.connection',
    'networksDiagram.headings.ping',
    'networksDiagram.headings.lookup',
    'networksDiagram.bands.local',
    'networksDiagram.bands.mesh',
    'networksDiagram.bands.wire',
    'networksDiagram.ports.target',
    'networksDiagram.ports.passesOn',
    'networksDiagram.ports.noTask',
    'networksDiagram.answeredBy',
    'networksDiagram.incoming',
    'networksDiagram.fromHost',
    'networksDiagram.hostPort',
    'networksDiagram.unpacked',
    'networksDiagram.plainTunnel.wire',
    'networksDiagram.plainTunnel.unpacked',
    'routesDiagram.someRules',
    'routesDiagram.problem',
    'routesDiagram.onHost',
    'dataDiagram.noFiles',
    'dataDiagram.othersFiles',
    'dataDiagram.mounts',
    'dataDiagram.disk',
    'dataDiagram.noVolumes',
    'dataDiagram.otherVolumes',
    'dataDiagram.more',
    'dataDiagram.says.leftForEmpty',
    'dataDiagram.says.followed',
    'dataDiagram.says.followedAlone',
    'dataDiagram.says.rotating',
    'dataDiagram.says.rotated',
    'review.later',
    'review.waiting',
    'review.neededHelp',
    'review.dueLater',
    'review.solvedToday',
    'playground.stackTitle',
    'playground.stackIntro',
    'playground.stackField',
    'playground.stackName',
    'playground.invalidStackName',
    'playground.stackTooLarge',
    'playground.linkTitle',
    'playground.linkIntro',
    'playground.longLink',
    'playground.link',
    'playground.markdown',
    'playground.linkText',
    'playground.deployIt',
    'rehearsal.empty.stack',
    'class.leaveWhenDone',
    'class.expires',
    'class.expiresSoon',
    'class.endSure',
    'class.endNow',
    'class.claims',
    'class.otherEncoding',
    'mark.keptUntil',
    'mark.dueAfterEnd',
    'mark.emptyCells',
    'mark.setPoints',
    'mark.pointsSet',
    'mark.pointsKept',
    'people.saveLink',
    'people.guestUnsent',
    'people.forgetMe',
    'people.forgetMeOff',
    'people.forgetMeOn',
    'people.guestLeaving',
    'people.guestLeavingUnsent',
    'people.leaveNow',
    'people.guestSignedOut',
    'people.guestLeftUnsent',
    'people.guestClassEnded',
    'people.signOut',
    'people.signOutSure',
    'people.signOutNow',
    'people.signingOut',
    'people.signedOut',
    'roster.faults.encoding',
    'term.keep',
    'term.lastDayHelp',
    'term.keptUntil',
    'term.keptWhileUsed',
    'mistake.wanted.hosts',
    'mistake.others.notACheck',
    'mistake.others.similarCheck',
    'mistake.others.unknownCheck',
    'mistake.others.checkForm',
    'mistake.others.noManager',
    'mistake.others.unknownFault',
    'mistake.others.waitingFault',
    'mistake.others.relativePath',
  ],
};

const released = (version: string): string => readFileSync(`tests/promises/stored/interface-${version}.yaml`, 'utf8');
const translated = (file: string): string => file.replace(/^( +.+?: ")(?!")/gm, '$1de ');

const stringsOf = (tree: WordTree, prefix = ''): [key: string, text: string][] =>
  Object.entries(tree).flatMap(([key, each]) =>
    typeof each === 'string' ? [[prefix + key, each]] : stringsOf(each, `${prefix}${key}.`),
  );

test.each(Object.entries(outdated))(
  'a whole translation from %s works, apart from outdated strings',
  (version, keys) => {
    const file = translated(released(version));
    const { translation, mistakes, warnings } = readInterface(file);
    expect(mistakes).toEqual([]);
    expect(warnings.map((warning) => /"(.+?)"/.exec(warning)![1])).toEqual(keys);
    const lines = file.split('\n');
    for (const [i, key] of keys.entries()) expect(lines[parseInt(warnings[i]!) - 1]).toContain(key.split('.').at(-1));

    const own = new Map(stringsOf(parse(file) as WordTree).filter(([key]) => !keys.includes(key)));
    const shown = stringsOf({ ...englishSections, ...translation!.sections });
    expect(shown).toEqual(stringsOf(englishSections).map(([key, english]) => [key, own.get(key) ?? english]));
    const lostChecks = stringsOf(englishChecks).filter(
      ([key, english]) => own.has(key) && !translation!.checks[english],
    );
    expect(lostChecks).toEqual([]);
  },
);

const sectionsOf010 = parse(released('0.1.0')) as WordTree;
const fileOf = (sections: object): string =>
  stringify(sections, { lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN' });

test("the keys, placeholders and plurals of version 0.1.0's checks lead to today's sentences", () => {
  const { condition, check } = sectionsOf010;
  const file = fileOf({ condition, check });
  expect(readInterface(file).translation?.checks).toEqual({});
  const { checks } = readInterface(translated(file)).translation!;
  expect(Object.values(checks)).toEqual(Object.keys(checks).map((english) => `de ${english}`));
  expect(readInterface('condition: { bounds: { ">=": "mindestens {value}" } }').translation?.checks).toEqual({
    'at least {value}': 'mindestens {value}',
  });
});

test("the mistakes of exercises keep version 0.1.0's keys, and show their translations", () => {
  const { translation } = readInterface(translated(fileOf({ mistake: sectionsOf010['mistake'] })));
  const words = translation!.sections['mistake'] as MistakeWords;
  const exercise = readExercise('{ "hosts": 99, "run": {} }');
  expect('mistakes' in exercise && exercise.mistakes.map((each) => mistakeLine(each, words))).toEqual([
    'hosts: de de must be a whole number from 1 to 9, not 99',
    'run: de de must be a list, [ … ], not de an object',
  ]);
});

test('progress that was stored under the headings of a Markdown translation is kept', () => {
  const text = (...titles: string[]): string => titles.map((title) => `## ${title}\n\n    docker ps\n`).join('\n');
  const folder = new MemoryFolder('tour', [
    ['en.md', text('Look', 'Status', 'End')],
    ['de.md', text('Status', 'Zustand', 'Ende')],
  ]);
  const lesson = fullBuilder().lesson(readLessonFolder(folder, { number: 1, edition: 'de' }).data);
  const opened = (stored: object) => parseProgress(JSON.stringify({ version: 1, lesson: 'tour', ...stored }), lesson);
  const migrated = opened({ at: 'zustand', steps: { status: 'solved', zustand: 'begun' } });
  expect(migrated).toMatchObject({ at: 'status', steps: { look: 'solved', status: 'begun' } });
  expect(opened(migrated)).toEqual(migrated);
});
