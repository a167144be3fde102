export const notices = {
  interrupt: 'Stop the current one',
  draftWaits: 'This terminal is in use. The command will be typed as soon as this host’s own prompt is empty.',
  dropDraft: 'Don’t type it',
  needsSwarm:
    'First create the swarm with `docker swarm init` on the manager. This command will run once there’s a token.',
  skipped: 'You haven’t run all the commands in “{step}”, and this step may need them.',
  prepare: 'Prepare the cluster',
  ignore: 'Go on without them',
};
