export const imagesDiagram = {
  registry: 'Registry on {host}',
  empty: 'empty',
  digest: 'digest {digest}',
  push: '↑ push',
  pull: '↓ pull',
  sentSpec: 'Sent the spec to a manager',
  says: {
    neutral: 'This is what runs on each host now.',
    nothing: 'No image has been built or pushed yet.',
    local: '{name} exists only on {host}.',
    pushed: '{name} has been pushed to the registry.',
    pulled: 'The nodes that run {service} have pulled {name} from the registry.',
    remote: '{host} only sent the spec to a manager. The nodes pulled {name} from the registry.',
    refused: '{host} couldn’t pull {name} from the registry.',
    refusedMany: '{n} nodes couldn’t pull {name} from the registry.',
    pinned: '{name} now points to another build, but {service} is pinned to the old digest.',
  },
};
