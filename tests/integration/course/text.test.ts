import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import {
  asCommand,
  tipMessages,
  validateLesson,
  languages,
  say,
  startOf,
  type Lesson,
  type Step,
  type Text,
} from '../../../src/lessons/index.ts';
import { allSentences } from '../../../src/lessons/checks/catalog.ts';
import { describeLessons, lessons } from './lessons.ts';
import { explainsOf, hintSummaryOf, paragraphs, sentences, summaryOf, withoutCode } from './lesson-text.ts';
import { banned, unmarkedNames, wrongParticles } from './style.ts';

/* Checks that a lesson's texts match its lab and each other, and follow the style rules. */

const captionsOf = ({ captions = [] }: Step): Text[] => captions.map(({ text }) => text);

/** All texts of a step besides its prose and its hints. */
function textsOf(step: Step): Text[] {
  const questions = Object.values(step.predictions ?? {});
  return [
    step.title,
    step.goal,
    ...captionsOf(step),
    ...(step.faults ?? []).flatMap(({ cause }) => cause ?? []),
    ...questions.flatMap((each) => [each.question, each.reason, ...Object.values(each.options)]),
    ...(step.nearMisses ?? []).flatMap((miss) => miss.message ?? []),
  ];
}

/** The command of a line without its options and arguments: `docker service ps`. */
const kindOf = (line: string): string | undefined =>
  /docker (?:(?:service|node|swarm|network|volume|secret|config|stack) )?\w+/.exec(line)?.[0] ?? line.split(' ')[0];

/** Names and numbers that may fill the placeholders of this lesson's messages. */
function namesOf(lesson: Lesson): string[] {
  const services = lesson.steps.flatMap((step) =>
    step.checks.flatMap((check) => /\((\w+)/.exec(check.name)?.[1] ?? []),
  );
  return [...new Set([...services, ...startOf(lesson.start).hosts.map((host) => host.name), '0', '1', '2', '3', '4'])];
}

it('finds wrong particles', () => {
  expect(wrongParticles('`myweb`가 떠요. nginx을 멈춰요. 4으로 늘려요.')).toEqual(['`myweb`가', 'nginx을', '4으로']);
  expect(wrongParticles('`myweb`이 떠요. nginx를 멈춰요. 4로 늘려요.')).toEqual([]);
});

it('finds names that are not marked as code', () => {
  const unmarked = 'Move shop_web to swarm-worker1, then write nginx:1.27 into shop.yml.';
  expect(unmarkedNames(unmarked)).toEqual(['shop_web', 'swarm-worker1', 'nginx:1.27', 'shop.yml']);
  expect(unmarkedNames('Move `shop_web` to `swarm-worker1` at 10:30, by Node.js.')).toEqual([]);
});

describeLessons(({ lesson, texts: documents }) => {
  const texts = { ko: { steps: documents.ko.steps.map(summaryOf) }, en: { steps: documents.en.steps.map(summaryOf) } };

  it('has a valid definition', () => expect(validateLesson(lesson)).toEqual([]));

  it.each(languages)('%s: has a description', (language) => expect(documents[language].description).not.toBe(''));

  it.each(languages)('%s: has the steps of its lab in the same order', (language) => {
    expect(texts[language].steps.map((step) => step.id)).toEqual(lesson.steps.map((step) => step.id));
  });

  it('has the same commands, outputs, questions, notes and new lines in both languages', () => {
    const components = ({ steps }: (typeof texts)['ko']) =>
      steps.map(({ id, runs, outputs, predictions, notes, explains, folds, newLines }) => ({
        id,
        runs,
        outputs: outputs.map(({ of }) => of),
        predictions,
        notes,
        explains,
        folds,
        newLines,
      }));
    expect(components(texts.en)).toEqual(components(texts.ko));
    expect(documents.en.usages.map(({ command }) => command)).toEqual(
      documents.ko.usages.map(({ command }) => command),
    );
  });

  it.each(languages)('%s: has an introduction', (language) =>
    expect(paragraphs(documents[language].introduction)).not.toEqual([]),
  );

  it('asks why before it explains', () => {
    // Guides and projects explain nothing new.
    if (lesson.kind || 'project' in lesson) return;
    expect(documents.en.steps.flatMap(explainsOf)).not.toEqual([]);
  });

  it.each(languages)("%s: doesn't give the right explanation away by its length", (language) => {
    for (const { id, answer, options } of documents[language].steps.flatMap(explainsOf)) {
      const wrong = options.filter((option) => option.id !== answer).map(({ text }) => text.length);
      const { length } = options.find((option) => option.id === answer)!.text;
      expect(length, id).toBeLessThan(1.25 * Math.max(...wrong));
      expect(length, id).toBeGreaterThan(0.75 * Math.min(...wrong));
    }
  });

  it.each(languages)("%s: doesn't give the answer to a question away by its length", (language) => {
    const questions = lesson.steps.flatMap(({ predictions = {}, checks }) => [
      ...Object.values(predictions),
      ...checks.flatMap(({ question }) => question ?? []),
    ]);
    for (const { question, options, answer } of questions) {
      if (typeof answer !== 'string') continue;
      const { [answer]: right, ...wrong } = options;
      const longest = Math.max(...Object.values(wrong).map((text) => text[language].length));
      // A few characters make no difference between short options.
      expect(right![language].length, question.en).toBeLessThan(Math.max(1.25 * longest, longest + 4));
    }
  });

  it.each(languages)('%s: marks names that can be typed in its questions about causes', (language) => {
    const all = texts[language].steps.flatMap(({ dialogue, labels }) => [...dialogue, ...labels]);
    expect(all.flatMap(unmarkedNames)).toEqual([]);
  });

  it.each(languages)('%s: is below 30 KiB compressed', (language) => {
    expect(gzipSync(JSON.stringify(documents[language])).length).toBeLessThan(30 * 1024);
  });

  describe.each(lesson.steps)('$id', (step) => {
    const written = texts.ko.steps.find((each) => each.id === step.id);
    const hints = { ko: hintSummaryOf(step, 'ko'), en: hintSummaryOf(step, 'en') };

    it('has the same commands in the hints of both languages', () => expect(hints.en.runs).toEqual(hints.ko.runs));

    it('has the commands of its solution, and all its predictions and outputs', () => {
      // A step that the learner solves alone may give the commands in a hint.
      const lines = [...(written?.runs ?? []), ...(step.own ? [] : hints.ko.runs)].map((run) => ({
        host: run.host ?? startOf(lesson.start).hosts[0]?.name,
        line: run.line,
      }));
      if (step.own) expect(lines).toEqual([]);
      else
        for (const command of step.solution.flatMap((action) => asCommand(lesson, action) ?? []))
          expect(lines).toContainEqual(command);
      expect(written?.predictions).toEqual(Object.keys(step.predictions ?? {}));
      expect(written?.outputs.map(({ of }) => of)).toEqual(Object.keys(step.outputs ?? {}));
    });

    it('shows the command of every output before it', () => {
      for (const language of languages) {
        const own = texts[language].steps.find((each) => each.id === step.id);
        for (const { of, file, shown } of own?.outputs ?? []) {
          const source = step.outputs?.[of]?.run ?? '';
          const run = typeof source === 'string' ? source : source.line;
          // The commands before the last one only bring the lab to the reader's state.
          const last = run.split(/; | && /).at(-1) ?? '';
          if (!file) expect(shown.map(kindOf), `${language}: ${of}`).toContain(kindOf(last));
        }
      }
    });

    it.each(languages)('%s: has no banned word', (language) => {
      const own = texts[language].steps.find((each) => each.id === step.id);
      for (const text of [
        ...(own?.text ?? []),
        ...(own?.labels ?? []),
        ...hints[language].text,
        ...textsOf(step).map((each) => each[language]),
      ])
        expect(withoutCode(text)).not.toMatch(banned[language]);
    });

    it.each(languages)('%s: marks names that can be typed', (language) => {
      const questions = Object.values(step.predictions ?? {});
      const texts = questions.flatMap((each) => [each.question, each.reason, ...Object.values(each.options)]);
      for (const text of [
        ...[step.goal, ...captionsOf(step), ...texts].map((each) => each[language]),
        ...hints[language].text,
      ])
        expect(unmarkedNames(text)).toEqual([]);
    });

    it('ko: uses 해요체', () => {
      // A step without checks has its title for a goal.
      const goals = step.checks.length > 0 ? [step.goal.ko] : [];
      const all = [
        ...(written?.text ?? []),
        ...goals,
        ...captionsOf(step).map(({ ko }) => ko),
        ...hints.ko.text,
      ].flatMap(sentences);
      for (const sentence of all) expect(sentence).toMatch(/(요|죠)[.?:]$/);
    });

    it('ko: has the right particles', () => {
      const allTexts = [
        ...(written?.text ?? []),
        ...(written?.labels ?? []),
        ...hints.ko.text,
        ...textsOf(step).map((text) => text.ko),
      ];
      expect(allTexts.flatMap(wrongParticles)).toEqual([]);
    });
  });

  it('ends in a task of its own', () => {
    // The first lesson ends with the swarm's recovery, which the learner only has to watch.
    if (lesson.project) return expect(lesson.steps.filter(({ own }) => !own)).toEqual([]);
    if (lesson.kind || lesson.capstone || lesson.id === 'first-swarm') return;
    expect(lesson.steps.at(-1)?.own).toBe(true);
  });
});

describe('every message has the right particles', () => {
  const messages = [...Object.values(allSentences('messages')), ...tipMessages];
  const fields = new Set(messages.flatMap(({ en }) => en.match(/(?<=\{)\w+/g) ?? []));
  const users = lessons.flatMap(({ lesson }) => namesOf(lesson).map((name) => ({ name, id: lesson.id })));

  it("finds the names of the lessons' services", () => expect(users).toContainEqual({ name: 'mysql', id: 'secrets' }));

  for (const name of new Set(users.map((each) => each.name)))
    it(`after ${name}`, { tags: users.filter((each) => each.name === name).map(({ id }) => id) }, () => {
      const values = Object.fromEntries([...fields].map((field) => [field, name]));
      const filled = messages.map((message) => say(message, values));
      expect(filled.filter(({ ko, en }) => /[{}|]|undefined|\([이을은]\)|[이을은]\([가를는]\)/.test(ko + en))).toEqual(
        [],
      );
      expect(filled.filter(({ ko }) => wrongParticles(ko).length > 0)).toEqual([]);
    });
});
