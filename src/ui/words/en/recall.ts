/** Commands that learners have to recall. */
export const recall = {
  fromMemory: 'Type it from memory',
  done: 'That’s the one',
  show: 'Show the command',
  own: 'Your turn: work out the commands yourself. Open a hint if you get stuck.',
  ownWithoutCommands: 'Your turn: work out what to do. Open a hint if you get stuck.',
  recap: 'Recap',
  showAnswer: 'Show the answer',
  lookBack: 'Remember the last lesson?',
  withValues: '{does}. Use {values}.',
  valueAs: '{value} as {noun}',
  beforeLast: ' and ',
  /** What the placeholders of usages stand for. */
  placeholders: {
    SERVICE: 'the service',
    IMAGE: 'the image',
    NAME: 'the name',
    N: 'the number',
    NODE: 'the node',
    STACK: 'the stack',
    FILE: 'the file',
    NETWORK: 'the network',
    CONTAINER: 'the container',
    ADDRESS: 'the address',
    FORMAT: 'the format',
    'KEY=VALUE': 'the key and value',
  },
};
