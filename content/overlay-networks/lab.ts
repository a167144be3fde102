import type { LessonLogic } from '../../src/lessons/index.ts';

/** The correct options of the questions whose answer depends on the learner's lab. */
export const answers: LessonLogic['answers'] = {
  spanning: ({ hosts }) => {
    const [first, second] = Object.values(hosts);
    return first?.networks.find(({ id }) => second?.networks.some((each) => each.id === id))?.name ?? '';
  },
  gateway: ({ hosts }) => {
    const networks = Object.values(hosts).flatMap((host) => host.networks);
    const found = networks.find(({ name }) => name === 'docker_gwbridge');
    return `${found?.driver} ${found?.scope}`;
  },
};
