export const keys = {
  shortcuts: 'Keyboard shortcuts',
  keyTable: {
    panes: 'go to the text, terminal or cluster view',
    hosts: "in the lab: previous or next host's terminal",
    search: 'search',
    pause: 'on the time bar: pause or resume',
    step: 'on the time bar: advance by one event',
    timeline: 'on the timeline: move by one mark, or by one second',
    mapMove: 'in the cluster view: move between hosts and tasks',
    mapTask: "in the cluster view: open or close a task's details",
    enterTerminal: 'on a terminal: start typing',
    leaveTerminal: 'in a terminal: leave it',
    interrupt: 'in a terminal: copy the selection, or interrupt',
    paste: 'in a terminal: paste',
    copyPaste: 'in a terminal: copy, paste',
    help: 'show this list',
  },
};
