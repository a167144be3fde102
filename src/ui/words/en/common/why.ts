/** The Why? buttons. Their names for screen readers begin with the visible label. */
export const why = {
  why: {
    label: 'Why?',
    task: 'Explain task {name}',
    service: 'Explain service {name}',
    update: 'Explain the update of {name}',
    node: 'Explain node {name}',
    request: 'Explain this request',
    visit: 'Explain the latest failed request',
    command: 'Explain the command {name}',
    failed: 'Command failed',
    waiting: 'Still waiting',
    interrupted: 'Didn’t finish',
    unlocked: 'You can now ask the cluster. Press Why? below the diagram.',
  },
};
