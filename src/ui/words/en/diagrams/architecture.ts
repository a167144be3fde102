export const architectureDiagram = {
  port: 'Port {port}',
  anyPort: 'A random port',
  calls: '{from} calls {first}',
  callsTwo: '{from} calls {first} and {second}',
  callsMany: '{from} calls {n} services',
  says: {
    neutral: 'This is what runs on each host now.',
    nothing: 'There are no services to draw.',
    noCalls: 'No service has called another yet. An arrow appears once one does.',
    calls: '{calls}.',
    manyCalls: 'The {n} arrows between services are calls that were really made.',
    only: '{service} is the only service, and runs {n} {n|task|tasks}.',
    short: '{n} of the {all} tasks of {service} {n|is|are} running.',
    down: 'No task of {service} is running.',
    failed: '{from} couldn’t reach {to} the last time it tried.',
    apart: '{from} can’t reach {to}, because they share no network.',
  },
};
