import type * as en from '../en/scorm.ts';

export const scorm: typeof en.scorm = {
  course: 'Docker Swarm 배우기',
  unrecorded: 'LMS에 연결되지 않아서 진도가 기록되지 않아요.',
};
