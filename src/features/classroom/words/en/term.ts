/** How long a class is kept, and moving it to another server. */
export const term = {
  runsUntil: 'The class runs',
  untilDate: 'Until a date',
  untilIdle: 'Until it has been idle for {n} {n|day|days}',
  lastDay: 'Last day',
  lastDayNote:
    'After this day, the class is read-only, and its work and marks stay. You can change it later. This server allows dates up to {date}.',
  password: 'Server password',
  heading: 'How long the class lasts',
  endsOn: 'The class ends on {date}, and is read-only after that.',
  endedOn: 'The class ended on {date}, and is read-only.',
  keptUntilDeleted: 'Its work and marks stay on the server until its teacher deletes it.',
  deletedBy: {
    teacher: 'Its teacher has chosen to have it deleted, with its work and marks, on {date}.',
    operator: "This server's retention period runs out on {date}, when it's deleted with its work and marks.",
  },
  endsWhenIdle:
    'Its end moves to {n} {n|day|days} after the latest activity or due date. Set a last day to keep it open through holidays.',
  saveDate: 'Set the last day',
  reopen: 'Reopen until this day',
  deletionDay: 'Delete the class on (optional)',
  deletionDayHelp:
    'At the end of this day, the class is deleted with all of its work and marks. Learners see the date.',
  scheduleDeletion: 'Schedule the deletion',
  cancelDeletion: 'Cancel the deletion',
  teacherLink: 'Your access to this class',
  teacherLinkHelp:
    'This link is your way back to the board, so keep it somewhere safe. If you lose it, whoever runs the server can give you another.',
  pasteLink:
    "On a shared computer, paste the link into the class code field instead of opening it, or the address bar may offer it to the next person. If you've opened it there, replace it under Settings.",
  toJoinPage: 'Paste a link',
  saveLinkFirst: 'First, save your link to this class',
  openBoard: 'Open the board',
  replaceTeacherLink: "Replace the teacher's link",
  replaceTeacherSure:
    "The old link stops working at once, on every other device, and so does the assistant's link. Learners' personal links keep working.",
  replaceNow: 'Replace',
  teacherLinkReplaced: 'The link was replaced. Copy the new one now, and keep it somewhere safe.',
  assistant: 'Assistant',
  assistantLink: 'Access for assistants',
  assistantHelp:
    "Assistants can watch learners' labs, send hints and type along. They can't see the gradebook or the roster's details, lead the class, or change, export or delete anything.",
  createAssistantLink: "Create an assistant's link",
  assistantCreated: 'The link is ready. Copy it, and send it to your assistants.',
  copyAssistantLink: "Copy the assistant's link",
  assistantLinkCopied: "Copied. Anyone with this link can watch every lab, so don't share it with learners.",
  replaceAssistantLink: "Replace the assistant's link",
  withdrawAssistantLink: "Withdraw the assistant's link",
  assistantSure: 'Everyone who has the current link loses access at once.',
  withdrawNow: 'Withdraw',
  assistantReplaced: 'The link was replaced. Send the new one to the assistants who should keep their access.',
  assistantWithdrawn: 'The link was withdrawn, so assistants no longer have access.',
  assistantGone:
    "This assistant's link doesn't work anymore. The teacher has replaced or withdrawn it, or deleted the class.",
  archive: 'Move or archive the class',
  exportHelp:
    "The file has everyone's details, work and marks, so keep it private. You can import it on the Teach a class page of any class server.",
  export: 'Export the class',
  exported: 'The class has been exported. Look for the file in your downloads.',
  import: 'Import a class',
  gone: "This link doesn't open a class anymore: it was replaced, or the class was deleted. Whoever runs the server can give you a new link, or may have a backup. If you exported the class, you can import it again.",
  refused: {
    'wrong password':
      'The server password is missing or wrong. Open the Teachers link that the server printed when it started, or ask whoever runs it.',
    'date passed': "That day has already passed on the server's clock.",
    'too long': "This server doesn't let classes run for that long. Choose an earlier day.",
    'deleted too soon': 'The class would be deleted before its last day. Move or cancel the deletion first.',
    'class exists':
      'This server already has that class, so nothing was imported. To replace it, delete it on its board first.',
    'not an archive': "This file isn't an exported class. Choose the one that you saved with “Export the class”.",
    'damaged archive': 'This file is incomplete or damaged, so nothing was imported. Export the class again.',
    'newer archive': 'A newer version of Swarmbox exported this class. Upgrade this server to import it.',
    'too large': 'The server or its proxy refused the request as too large. A proxy has to accept 12 MB.',
    'no such class': 'This class is no longer on the server.',
    'no such lesson': "The server's course doesn't have this lesson. Reload the page.",
    'no such learner': 'This learner is no longer in the class.',
    'too many assignments': 'A class can have up to 200 assignments.',
    'not understood': "The server didn't accept these values. Check them, or reload the page.",
  },
};
