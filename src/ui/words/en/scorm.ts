/** SCORM packages. */
export const scorm = {
  course: 'Learn Docker Swarm',
  unrecorded: "This page isn't connected to an LMS, so your progress won't be recorded.",
};
