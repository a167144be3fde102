import { expect, test } from 'vitest';
import { course } from '../../../../src/course/built-in.ts';
import { hiddenControls, type Control, type Introductions } from '../../../../src/lessons/model/controls.ts';

const lesson = (id: string, ...steps: (Control[] | undefined)[]): Introductions => ({
  id,
  steps: steps.map((introduces, i) => ({ id: `step-${i}`, introduces })),
});

test('a control is hidden until the first step that introduces it, and others never are', () => {
  const lessons = [lesson('a', undefined, ['power']), lesson('b', undefined, ['power', 'editor'])];
  expect(hiddenControls(lessons, 'a', 'step-0')).toEqual(['power', 'editor']);
  expect(hiddenControls(lessons, 'a', 'step-1')).toEqual(['editor']);
  expect(hiddenControls(lessons, 'b', 'step-0')).toEqual(['editor']);
  expect(hiddenControls(lessons, 'b', 'step-1')).toEqual([]);
  expect(hiddenControls(lessons, 'a-challenge', 'step-0')).toEqual([]);
});

test('no step of the course hides a control that its solution or its text uses', () => {
  const byAction: Readonly<Record<string, Control>> = {
    power: 'power',
    link: 'tools',
    'link.quality': 'tools',
    engine: 'tools',
    disk: 'tools',
    clock: 'tools',
    registry: 'tools',
    request: 'browser',
    'file.write': 'editor',
  };
  const byName = Object.entries({
    Power: 'power',
    Cable: 'cable',
    'Fast-forward': 'fast-forward',
    Speed: 'speed',
    Browser: 'browser',
  });
  for (const { id, steps } of course.lessons)
    for (const [i, step] of steps.entries()) {
      const text = JSON.stringify([course.documents.get(id)!.en.steps[i], step.hint.en, step.secondHint?.en]);
      const used = [
        ...step.solution.map((action) => typeof action === 'object' && 'type' in action && byAction[action.type]),
        ...byName.map(
          ([name, control]) => new RegExp(`\\["${name}"]|\\b([Pp]ress|the) ${name}\\b`).test(text) && control,
        ),
      ];
      const missing = hiddenControls(course.lessons, id, step.id).filter((control) => used.includes(control));
      expect(missing, `${id}#${step.id}`).toEqual([]);
    }
});
