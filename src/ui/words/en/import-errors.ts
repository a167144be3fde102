/** Why the description of a real swarm can't be imported. */
export const importErrors = {
  empty: "This doesn't describe a swarm. Run the command on a manager, and use the whole file that it writes.",
  cut: 'The text is cut off. Open the swarm.json file instead of pasting its contents.',
  off: 'None of the managers in this file is up. Run the command on a working manager.',
  big: 'This swarm has more than 100 nodes, which is too many for a lab.',
  long: 'This file is larger than 64 MB, which is too much for a lab.',
  encoding: "This doesn't look like a text file. Save it as UTF-8 and try again.",
};
