import type { App } from './app.ts';
import type { Cause } from './cause.ts';
import type { Difficulty } from './id.ts';

/** Whether a cause can take a place in a recipe. The first cause is chosen before the application. */
type Slot = (cause: Cause, app?: App) => boolean;

/** For each difficulty, the equally likely recipes, each with a slot for every cause. */
export type Recipes = Readonly<Record<Difficulty, readonly (readonly Slot[])[]>>;

const level =
  (...levels: Cause['level'][]): Slot =>
  (cause) =>
    levels.includes(cause.level);

export const recipesOfVersion1: Recipes = {
  easy: [[level(1)]],
  medium: [[level(2)], [level(2)], [level(2, 3)], [level(1), level(1)]],
  hard: [[level(3)], [level(3), level(1, 2)], [level(2), level(2)], [level(2, 3), level(1, 2), level(1, 2)]],
};

const stubborn =
  (...levels: Cause['level'][]): Slot =>
  (cause) =>
    cause.isStubborn === true && levels.includes(cause.level);

const ordinary: Slot = (cause) => cause.level === 1 || (cause.level === 2 && !cause.isStubborn);
const partial: Slot = (cause, app) => app !== undefined && cause.details(app).symptom.extent === 'some';
const combinable: Slot = (cause) => cause.isStubborn === true && cause.level > 1 && cause.excludes !== 'all';

/** Every medium and hard incident has a stubborn cause, so that it takes a diagnosis. */
export const recipesOfVersion2: Recipes = {
  easy: [[level(1)], [ordinary]],
  medium: [[stubborn(2)], [stubborn(2)], [stubborn(2, 3)], [stubborn(2, 3)], [stubborn(2), level(1)]],
  hard: [
    [stubborn(3)],
    [stubborn(3)],
    [stubborn(3), partial],
    [combinable, partial],
    [combinable, partial],
    [combinable, level(3)],
    [combinable, level(3), ordinary],
  ],
};
