/** A learner's personal link, their home, and the copy of their work. */
export const people = {
  myClass: 'My class',
  someoneElse: 'Not you, or joining another class?',
  enterCode: 'Enter a code or a link',
  orLink: 'If you have a personal link, you can paste it here instead.',
  nameTaken:
    "“{name}” is already in this class. If that's you, open your personal link to get to your work. If you don't have it, your teacher can send it to you.",
  namesake: "I'm someone else with the same name",
  linkOpensLocked: "If you're already in it, use your personal link.",
  badLink: {
    cutOff: 'This personal link is cut off. Copy the whole link from the message, and try again.',
    unknown:
      "This personal link doesn't work. Your teacher may have replaced it, or the class may have been deleted. Ask your teacher for a new one.",
    removed: 'Your teacher removed you from the class. This link will work again if they bring you back.',
    lost: "The class server isn't responding. Open your personal link again in a moment.",
  },
  storedTitle: "What's stored, and who can see it",
  stored: {
    what: "The class server stores your name, any details from your teacher's roster (such as your student ID and email address), everything you type in the labs, your progress and your marks. Don't type real passwords in a lab.",
    who: 'Your teachers and their assistants can watch your terminal live, and teachers can show your cluster and terminal to the class. Whoever runs the server can see your data too. All of it is deleted from the server when the class is deleted.',
  },
  personalLink: 'Personal link',
  keepLink:
    "It's your way back to your work on any device, so send it to yourself and to nobody else. If you lose it, your teacher can give you another.",
  linkIsSecret:
    "Anyone with this link can work as you, so don't share it. On a shared computer, paste it into the class code field, which keeps it out of the browser's history.",
  gotIt: 'Got it',
  showLink: 'Show my link',
  hideLink: 'Hide my link',
  copyLink: 'Copy link',
  copied: 'Copied.',
  notCopied: "The browser couldn't copy the link, so copy it from the field.",
  qr: 'QR code for the personal link',
  replaced:
    'Your teacher replaced your personal link, so this device is signed out. Your work is still here, and will be sent once you open the new link in this browser.',
  onBreak: 'The class is on a break.',
  solved: { sending: 'Sending…', sent: 'Your solved steps are handed in' },
  leftUnsent: "Some of {name}'s work may not have reached the server. Leave this page open, and it will be sent.",
  solvedUnsent:
    "What you've solved hasn't reached your teacher yet. It's sent as soon as a class page in this browser can reach the server.",
  work: { copying: 'Syncing your work…', copied: 'Your work is saved on the class server.' },
  notCopiedHere:
    "In this browser, your class work is mixed with self-paced work, so it isn't copied to the server or marked. For homework, open your personal link in another browser, or hand in a file.",
  tooLarge:
    "The class server can't store this work, so it's only in this browser and can't be marked: {names}. The limits are 1 MB for a lab and 30 MB in all. Start over without large files, or delete labs you don't need.",
  unstored:
    "This browser's storage is full or blocked, so your work can't be synced. Free up some space, or allow this site to store data.",
  outdated:
    "You've continued this on another device. Until you load that work, what you do here is kept under “Earlier labs” in the Lab menu.",
  setAside:
    'This is your newer work from another device. What you did here before it could be sent is kept under “Earlier labs” in the Lab menu.',
  openSetAside: 'Go back to my work here',
  loadNewer: 'Load the newer work',
  saveLinkFirst: 'First, save your personal link',
  rememberMe: 'This is my own computer, so remember me',
  rememberMeOff: "Leave this off on a shared computer. You're signed out when you close this site's last tab.",
  rememberMeOn: 'You stay signed in, and so does anyone else who uses this browser.',
  whoseComputer: 'This browser keeps you signed in. Is it your own computer?',
  signsTeacherOut:
    "The board of class {code} is open in this browser, and joining signs its teacher out. To try the learners' view beside the board, use a private window.",
  itIsMine: 'Yes, remember me',
  itIsShared: "No, it's shared",
  signOutLabel: 'Sign out',
  signOutNow: 'Sign out now',
  backWithLink:
    "Your work is kept, and you'll need your personal link to get back to it. If you don't have the link yet, copy it under “My class” first.",
  backThroughLms: 'Your work is kept. To get back to it, open the activity in your course again.',
  signOutUnsent:
    "Some of your work hasn't reached the server. It stays hidden in this browser, and is sent when you sign in here again.",
  visitorUnsent:
    "What you've solved hasn't reached your teacher yet, so keep this tab open until it has. If you close it, your work is only sent when you sign in on this computer again.",
  someoneLeftUnsent:
    "Someone signed out here with work that may not have reached the server. It's sent when they sign in again in this browser.",
  erase: 'Sign out and remove my work from this computer',
  eraseSure:
    'Your progress and current labs are saved on the class server first, but “Earlier labs” and drafts are deleted for good.',
  eraseAnyway: 'Remove it anyway',
  eraseAnywaySure: "Any work that hasn't reached the server will be lost.",
  eraseUnsent: 'Delete unsent work too',
  erasing: {
    busy: 'Checking that the server has all of your work…',
    incomplete:
      "Nothing was removed, because the server couldn't store some of your work. Continue, and open “My class” to see which.",
    refused:
      "Nothing was removed, because this browser can't save to the class anymore. The class may have ended, or your link may have been replaced.",
    lost: "Nothing was removed, because your work couldn't be sent. Check the connection and try again.",
  },
};
