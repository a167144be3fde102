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
  editYourself: "This doesn't change the file. Press {edit}, make the same changes there, and save.",
  wrongCommand:
    "That isn't what this step needs. See what Docker makes of it. If it changes the swarm, undo it before you try again.",
  wrongText: "That isn't what this step needs. Try it to see what happens, or change it.",
  blank: 'Blank {n} of {count}',
  blankAfter: 'Blank {n} of {count}, after {before}',
  cause: 'The cause',
};
