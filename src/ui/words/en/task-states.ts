/** The glossary's table of task states, in the order in which a task goes through them. */
export const taskStates = {
  title: 'Task states',
  state: 'State',
  means: 'Meaning',
  causes: 'Common causes',
  states: {
    New: {
      means: 'The task has been created, but has no network address yet.',
      causes: 'The overlay network has no addresses left.',
    },
    Pending: {
      means: 'The task is waiting to be assigned to a node.',
      causes:
        'No node is suitable. The ERROR column says `no suitable node` and gives the reason, such as constraints or resource reservations.',
    },
    Assigned: {
      means: "The task has been assigned to a node, which hasn't accepted it yet.",
      causes: 'The node has just lost power or its connection.',
    },
    Accepted: { means: 'The node has accepted the task.', causes: 'Tasks normally leave this state immediately.' },
    Preparing: {
      means: 'The node is pulling the image and setting up networks.',
      causes: 'The image is big, or the registry is slow.',
    },
    Ready: {
      means: 'The task is prepared and waiting to start.',
      causes: "The previous task exited, and the restart delay hasn't passed yet.",
    },
    Starting: {
      means: "The container has started, but isn't ready yet.",
      causes: 'The health check has not passed yet.',
    },
    Running: {
      means: 'The container is running.',
      causes:
        'This is normal. But if DESIRED STATE is Shutdown, the node is Down and this is the last state it reported.',
    },
    Complete: {
      means: 'The container exited with code 0.',
      causes: 'It finished its work, someone ran `docker stop`, or it was a shell with no input.',
    },
    Shutdown: {
      means: 'A manager stopped the task.',
      causes: 'An update or a rollback has replaced it, or its node was drained.',
    },
    Failed: {
      means: 'The container exited with an error.',
      causes: 'The app crashed, was killed for lack of memory (exit code 137), or failed its health check.',
    },
    Rejected: {
      means: "The node couldn't start the task.",
      causes: "The image tag doesn't exist, the registry requires a login, or a bind mount's directory is missing.",
    },
    Orphaned: {
      means: 'Its node has been Down for over a day, and the managers have stopped waiting for it.',
      causes: 'A broken node was never removed with `docker node rm`.',
    },
    Remove: {
      means: 'Appears only under DESIRED STATE. The task is removed from the list once it has stopped.',
      causes: 'The service was scaled down or removed.',
    },
  },
};
