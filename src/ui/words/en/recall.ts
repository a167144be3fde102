/** Commands that learners have to recall. */
export const recall = {
  show: 'Show the command',
  own: 'Your turn: work out the commands yourself. Open a hint if you get stuck.',
  recap: 'Recap',
  showAnswer: 'Show the answer',
  lookBack: 'Do you remember this from the last lesson?',
};
