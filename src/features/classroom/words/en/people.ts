/** A learner's personal link, their home, and the copy of their work. */
export const people = {
  myClass: 'My class',
  someoneElse: 'Not you, or joining another class?',
  enterCode: 'Enter a code or a link',
  orLink: 'If you have a personal link, you can paste it here instead.',
  nameTaken:
    "“{name}” is already in this class. If that's you, open your personal link to get to your work. It's under “My class” on the device you used before, or your teacher can send it to you.",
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
    'Your personal link opens your work on any device. Keep it somewhere safe, because a browser can forget who you are. Safari does so after seven days without a visit.',
  linkIsSecret:
    "Anyone with this link can work as you, so don't share it. On a shared computer, paste it into the class code field, which keeps it out of the browser's history.",
  saveLink: 'Save your personal link from “My class”, so you can continue on any device.',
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
  guestUnsent:
    "What you've solved hasn't reached your teacher yet, so keep this tab open until it has. If you close it, your work is only sent when you open your personal link on this computer again.",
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
  forgetMe: "Don't remember me on this computer",
  forgetMeOff:
    'Choose this on a shared computer. Otherwise, the next person can continue as you and see your personal link.',
  forgetMeOn:
    "You're signed out when you leave the class or close its tabs. Your progress stays on the class server, and you'll need your personal link from “My class” to get back in.",
  guestLeaving:
    "This computer will forget you, and you'll need your personal link to get back in. If you don't have it yet, copy it under “My class” first.",
  guestLeavingUnsent:
    "Some of your work hasn't reached the server, and won't if you leave now. Wait until you're back online, or save a hand-in file under “Share this lab”.",
  leaveNow: 'Leave now',
  guestSignedOut:
    'The last learner asked not to be remembered, so they have been signed out. If that was you, paste your personal link below.',
  guestLeftUnsent:
    "Someone who asked not to be remembered left work here that may not have reached the server. It's sent when they open their personal link in this browser.",
  guestClassEnded:
    'The class has ended. You asked not to be remembered, so your work will be removed from this browser.',
  signOut: 'Sign out and remove my work from this computer',
  signOutSure:
    "Your progress and current labs are saved on the class server first, but “Earlier labs” and drafts aren't. You'll need your personal link to get back in, so make sure you have it.",
  signOutNow: 'Sign out {name}',
  signingOut: {
    busy: 'Checking that the server has all of your work…',
    incomplete:
      "Nothing was removed, because the server couldn't store some of your work. Continue, and open “My class” to see which.",
    refused:
      "Nothing was removed, because this browser can't save to the class anymore. The class may have ended, or your link may have been replaced.",
    lost: "Nothing was removed, because your work couldn't be sent. Check the connection and try again.",
  },
  signedOut: '{name} is signed out, and their work was removed from this computer.',
};
