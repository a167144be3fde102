/** The page that lists what is emulated. */
export const emulated = {
  figures: {
    commands: {
      figure: '{emulated} of {all}',
      meaning: 'commands work. The others tell you that they are not emulated.',
    },
    flags: { figure: '{flags}', meaning: 'flags on the commands that work' },
    score: { figure: '{score} %', meaning: 'of commands recorded on a real swarm give the same output here' },
  },
  meaning:
    'For the last figure, commands recorded on real swarms with Docker Engine 28 and 29 are run in the emulator. Apart from values that change every time, such as IDs and times, the output and exit status must be the same, and the command must take about as long. Where chance decides the result, such as which node gets a task, a match in one of several runs counts.',
  images:
    "Swarmbox knows the tags, ports and configuration of about 860 image repositories. For any other plausible name, it runs a stand-in, which identifies itself in its first log line and on its page, responds on the service’s ports and passes the usual health checks. Mistyped names and tags that don't exist fail as they would with real Docker.",
  filter: 'Find a command or flag',
  onlyRefused: 'Only what is not emulated',
  shown: '{n} commands',
  working: '{n} of {all} work',
  command: 'Command',
  flagsHead: 'Flags',
  state: 'State',
  yes: 'works',
  no: 'not emulated',
  also: 'Aliases: {names}',
  idle: 'Accepted with a warning: {n} {n|flag|flags}',
  refusedFlags: 'Not emulated: {n} {n|flag|flags}',
  top: 'Top-level commands',
  refused: 'Plugins and other commands',
};
