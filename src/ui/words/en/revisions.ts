/** Lessons whose steps have changed. */
export const revisions = {
  changed:
    'This lesson has new steps since you started it. What you solved still counts, and if you had finished the lesson, it stays finished.',
  moved: 'Now taught in another lesson:',
  earlier: '{title} (earlier version {n})',
};
