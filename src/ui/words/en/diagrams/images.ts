export const imagesDiagram = {
  registry: 'Registry on {host}',
  empty: 'empty',
  digest: 'digest {digest}',
  push: '↑ push',
  pull: '↓ pull',
  pullWithCredentials: 'The nodes pull with your credentials',
  sentSpec: 'Sent the spec to a manager',
  says: {
    neutral: 'This is what runs on each host now.',
    nothing: 'No image has been built or pushed yet.',
    local: '{name} exists only on {host}.',
    pushed: '{name} has been pushed to the registry.',
    pulled: 'The nodes that run {service} have pulled {name} from the registry.',
    refused: '{host} couldn’t pull {name} from the registry.',
    refusedMany: '{n} nodes couldn’t pull {name} from the registry.',
    retagged: 'In the registry, {name} now points to another build.',
  },
};
