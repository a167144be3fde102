/** Commands that learners have to recall or finish. */
export const recall = {
  fromMemory: 'Type it from memory',
  done: 'That’s the one',
  show: 'Show the command',
  own: 'Your turn: work out the commands yourself. Open a hint if you get stuck.',
  ownWithoutCommands: 'Your turn: work out what to do. Open a hint if you get stuck.',
  recap: 'Recap',
  showAnswer: 'Show the answer',
  lookBack: 'Remember the last lesson?',
  fillIn: 'Fill in the blanks',
  chooseHost: 'Choose where it runs',
  whichHost: 'On which host?',
  host: 'The host to run it on',
  fillFirst: 'Fill in every blank first.',
  blank: 'Blank {n} of {count}',
  blankAfter: 'Blank {n} of {count}, after {before}',
  cause: 'The cause',
};
