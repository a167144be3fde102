import type { Course } from '../../course/index.ts';

/* The shortest way through the course for someone who has a Compose app to move. It ends at their own app. */

export const composeParts: Course['parts'] = [
  {
    title: { en: 'From one server to three', ko: '서버 한 대에서 세 대로' },
    lessons: ['first-swarm', 'services-and-tasks'],
  },
  {
    title: { en: 'Releases without downtime', ko: '무중단 배포' },
    lessons: ['rolling-updates', 'health-checks'],
  },
  {
    title: { en: 'Your file and your data', ko: '파일과 데이터' },
    lessons: ['stacks', 'volumes'],
  },
  {
    title: { en: 'The move', ko: '옮기기' },
    lessons: ['compose-to-swarm'],
  },
];

export const composeLessons = composeParts.flatMap(({ lessons }) => lessons);
