/** SCORM packages. */
export const scorm = {
  course: 'Learn Docker Swarm',
  unrecorded: "This page isn't connected to an LMS, so your progress won't be recorded.",
  kept: "Your latest progress hasn't reached your LMS yet. It's kept in this browser while this page keeps trying, so you can carry on. If you leave or have been signed out, sign in and reopen this lesson in the same browser to send it.",
  unsaved:
    "Your latest progress hasn't reached your LMS, and this browser can't keep it. Check your connection, and leave this page open while it keeps trying. If you've been signed out, sign in and reopen this lesson to continue from the last saved step.",
};
