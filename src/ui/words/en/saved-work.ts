/** Saving all of a learner's work to a file, and opening it. */
export const savedWork = {
  title: 'Back up or move your work',
  what: "Your progress, labs and files are kept in this browser only, unless you're in a live class. Save them to a file, and open it in another browser or on another computer.",
  save: 'Save to a file',
  open: 'Open a saved file',
  making: 'Creating the file',
  reading: 'Reading the file',
  otherOwner:
    "This file has {owner}'s work, but you're working as {name}. If you add it, it counts as {name}'s, and that can't be undone. Add it anyway?",
  noOwner:
    "This file doesn't say whose work it is. If you add it, it counts as {name}'s, and that can't be undone. Is it yours?",
  opened: 'Imported {labs} {labs|lab|labs} and your progress in {lessons} {lessons|lesson|lessons}.',
  rivals:
    'Where you already had work, you continue with whichever is further along, or else newer. The other is under Earlier labs in the Lab menu.',
  notWritten: "The file couldn't be created, because your browser is blocking access to your saved work.",
  notSaved: 'The file has everything except these labs, which are damaged: {names}.',
  skipped: {
    damaged: 'These labs are damaged in the file, so they were left out: {names}.',
    full: 'Your browser’s storage is full, so these labs were not added: {names}.',
    blocked: 'Your browser blocks storage, so these labs were not added: {names}.',
  },
  faults: {
    full: 'Your browser’s storage is full. Free up some space, then open the file again.',
    blocked: 'Your browser blocks storage for this site, so nothing was added.',
    other: "This file doesn't contain work saved from this site.",
    damaged:
      'This file is incomplete or was changed, so nothing was imported. Save it again from the original browser.',
    newer: 'This file comes from a newer version of this site. Reload the page, then open it again.',
    encoding: "This file isn't UTF-8 text. Use the original file, not a copy saved from an editor.",
  },
  safari:
    'Safari deletes your progress and labs if you use it for seven days without visiting this site. Save them to a file to keep them.',
};
