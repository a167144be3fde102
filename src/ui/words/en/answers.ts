/** The pages that answer common questions, as the menu, the footer and the front page list them. */
export const answers = {
  errors: {
    name: 'Common errors',
    about: 'Reproduce “no suitable node”, “No such image” and others in a lab, and fix them.',
  },
  diagnosis: {
    name: 'Troubleshooting guide',
    about: 'What to check, and in what order, when you don’t know what’s wrong.',
  },
  comparison: {
    name: 'Swarm, Compose or Kubernetes?',
    about: 'When to choose which, and what each one calls the same thing.',
  },
  compose: { name: 'From Compose to a stack', about: 'What to change in your file before you deploy it to a swarm.' },
};
