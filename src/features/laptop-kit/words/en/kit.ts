/** How to take a lesson on the laptop kit. Code is between backticks. */
export const kit = {
  summary: 'Try this on real Docker',
  title: 'On your laptop: {lesson}',
  about:
    'The laptop kit runs the same hosts on your own computer, with real Docker. Nothing checks your goals there, so compare what you see with the text.',
  getKit: 'Get the kit',
  openGuide: 'Open these instructions as a page',
  openText: 'Read the whole lesson with these notes',
  openLesson: 'Open in the emulator',
  setUp: 'Set up',
  start:
    "In the kit's folder, erase whatever is left on the hosts, start them, and run the set-up script. Any shells that you had open on the hosts will close:",
  asksForPower: 'The script will ask you to switch a host off or on, so have a second terminal ready.',
  shortened:
    'It skips the long pauses that the emulator fast-forwards, so events will be more recent than the text says.',
  open: 'Then open a shell on `{host}`. Other hosts work the same way, each in a terminal of its own.',
  withoutLab:
    "The text below was written for the emulator. Where it mentions the cluster view or the Why? button, use `docker node ls` and `docker service ps --no-trunc`. There's no Undo either, so remove what you created and try again. Each command names the host to run it on.",
  withoutSwarm: 'The text below was written for the emulator. Where it mentions the diagram, use `docker ps -a`.',
  testByHand:
    "Stage each of these tests by hand. They happen to your own swarm rather than to a copy, so undo what one has changed before you start the next. The limits were set for the emulator's customers, so your counts will differ.",
  onKit: 'On the kit',
  goal: 'Goal:',
  steps: "What's different",
  allAsWritten: 'Nothing: the commands work as written.',
  restAsWritten: 'The other steps work as written.',
  otherwiseAsWritten: 'Apart from that, the commands work as written.',
  substitute: 'On the kit, `{substitute}` takes the place of `{image}`.',
  substitutesWhy:
    "The lesson's original doesn't run on Arm processors such as Apple silicon, so make the same swap wherever you still see it.",
  step: 'Step {n}: {title}',
  needsEmulator: 'Needs the emulator.',
  skipStep: 'Skip this step.',
  followAnyway: "You won't see the failure, but run the commands anyway, because later steps may build on them.",
  limits: {
    program: "The kit's hosts don't have `{program}`.",
    fault: "The kit can't cause this fault.",
    disk: "It fills a host's disk, and on the kit that's your own disk.",
    time: "It fast-forwards through a long wait, and real hosts can't.",
    wait: 'Its set-up waits for something that only the emulator can see.',
    images: 'It uses images that exist only there.',
  },
  tasks: {
    setup: 'The text assumes that something has been prepared, so run this on your laptop first:',
    setupWithPower:
      'The text assumes that something has been prepared, so run this on your laptop first. It will ask you to switch hosts off or on from a second terminal.',
    visitors:
      'To play the visitors, leave this running in a second shell on `{host}`. It prints `200` for each good answer and `000` if there is none. Ctrl+C stops it.',
    powerOff: 'To cut the power to `{host}`, run this on your laptop:',
    powerOn: 'To power `{host}` on again, run this on your laptop:',
    stopEngine: 'To stop the engine, run this on `{host}`:',
    startEngine: 'To start the engine, run this on `{host}`:',
    cut: "There's no cable to unplug, so block the traffic to and from `{other}`, including `ssh`. Run this on `{host}`:",
    mend: 'To restore the connection to `{other}`, run this on `{host}`:',
    replaces: 'That replaces `{path}`, including your own changes to it.',
    vi: '`vi` is the real editor here, with no Save button. Press `i` to type, and then Esc, `:wq` and Enter to save. Or use `nano` instead.',
    node: "Replace `{place}` with the host's name, which `docker service ps` shows.",
    edit: 'Edit the file on `{host}` with `nano {path}`.',
    browse: 'Instead of using the browser pane, run this on any host:',
    token:
      "The token in the text belongs to the emulator's swarm. Get your own with `docker swarm join-token {role}` on a manager.",
    project:
      "Open the shop in your laptop's browser, at `http://127.0.0.1:21080`. There's no button that runs the test, so the kit's version of the whole text lists what to do below the goal.",
    projectFiles: 'You start from our files in `{folder}`, not from those of your last project. Edit them with `nano`.',
    customers:
      'To play the customers, leave this running in a second shell on `{host}`. It prints `.` for each order and `X` for each failure. Wait until it only prints dots.',
    event: '{title}. Run this on `{host}`, and expect `OK`:',
    powerOffEach: 'Do this and the following steps for each node in turn. Switch it off, with its name for `HOST`:',
    powerOffHostOf: 'Switch off the host that runs `{service}`, with its name for `HOST`:',
    powerOnAgain: 'Switch the same host on again:',
    beforeBackup: 'Wait until just before your next backup.',
    leak: 'The kit can’t stage a memory leak. Kill a container of `{service}` with `docker kill`, and wait for its replacement.',
    eventWithin: '{title}. Repeat this on `{host}` until it prints `OK`, for up to {n} seconds:',
    wait: 'Wait {n} seconds.',
    lostOrders:
      'Once the customers are being served, stop them with Ctrl+C. Then count the lost orders in the same shell:',
    skip: "Skip the command with `{program}`, which the kit's hosts don't have.",
  },
  files: 'Scripts and files',
  filesAbout: "They're already in the kit, in `{folder}`.",
  download: 'Download',
  downloadFile: 'Download {file}',
};
