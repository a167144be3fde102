/** The teacher's list of people, and importing a roster. */
export const roster = {
  intro: 'Everyone has a personal link that opens their work on any device, even when the class is locked.',
  nobody:
    'No one is in the class yet. Learners can join with the code, or you can import a roster to get a personal link for each of them.',
  count: '{n} {n|person|people}',
  name: 'Name',
  studentId: 'Student ID',
  email: 'Email',
  link: 'Link',
  details: 'ID / email',
  lastSeen: 'Last seen',
  neverSeen: 'Not yet',
  actions: 'Actions',
  linkCopied: "Copied {name}'s link. Send it only to them.",
  linkOf: "Here is {name}'s link. Send it only to them.",
  saveLinks: 'Save all links as CSV',
  linksSaved: "The file opens everyone's work, so send each person only their own link.",
  save: 'Save',
  cancel: 'Cancel',
  rename: {
    action: 'Rename',
    text: 'The learner sees the new name too. Your LMS uses the ID or email address to match exported marks.',
    done: "Saved {name}'s details.",
  },
  merge: {
    action: 'Merge',
    text: "Use this if one person joined twice. {name}'s work and marks move to the person you choose, and both links then open the combined work. This can't be undone.",
    done: 'Merged {name} into {into}.',
  },
  mergeInto: 'Merge into',
  choose: 'Choose a person',
  replace: {
    action: 'Replace link',
    text: "Use this if someone else may have the link. {name}'s links stop working and their devices are signed out, but their work is kept.",
    done: "Replaced {name}'s link. Copy the new one and send it to them.",
  },
  remove: {
    action: 'Remove',
    text: "{name}'s link stops working. Their work is kept, so you can bring them back later.",
    done: 'Removed {name} from the class.',
  },
  refused: {
    'name taken': 'Someone else in the class has this name. Choose another one, or merge the two.',
    'not understood': "A name can't be blank.",
    'class full': 'Nobody was added, because a class can have at most 500 people.',
  },
  importRoster: 'Import a roster',
  rosterHelp:
    "Use a spreadsheet with a row for each person, or an export from Moodle or Canvas. Only names are required. People who are already in the class aren't added again.",
  file: 'Roster file (.xlsx, .csv or .tsv)',
  paste: 'Or paste cells from a spreadsheet',
  preview: 'Preview',
  found:
    'Found {n} {n|person|people}, of whom {added} will be added. Only the details below are kept, so untick anyone who has dropped out. Nothing changes until you press Import.',
  skipped: 'Skipped rows: {rows}',
  change: 'What happens',
  leftOut: 'Left out',
  outcomes: {
    new: 'Will be added',
    known: 'Already in the class',
    completed: 'Already in the class, gets these details',
    removed: 'Stays removed',
  },
  importNow: 'Import',
  imported: 'Imported the roster, and added {n} {n|person|people}.',
  notImported: 'Nothing was imported.',
  faults: {
    format:
      "This isn't a format that can be read here. Save it as .xlsx without a password or as CSV, or paste its cells.",
    damaged: 'This file is damaged or incomplete. Save or download it again.',
    encoding: 'This file seems to be saved in {value}. Save it as “CSV UTF-8” or .xlsx, or paste its cells.',
    garbled: 'Row {row} has a garbled name (“{value}”). Save the original as “CSV UTF-8” or .xlsx.',
    tooLarge: 'This file is too large for a roster. Paste only the cells with names, IDs and email addresses.',
    tooMany: 'This roster has more than 500 people, which is the most that a class can have.',
    noNames: 'No names were found. Put “Name” above the column of names, with one person in each row below it.',
    ambiguous:
      "It isn't clear which columns hold names and IDs. Add a row of headings, such as “Name” (or “First name” and “Last name”), “Student ID” and “Email”.",
    quote: 'Row {row} has a quotation mark that is never closed.',
    extraCells:
      'Row {row} has more cells than there are headings. If a name contains a comma, put it in quotation marks.',
    noName: 'Row {row} (“{value}”) has no name. Add the name, or delete the row.',
    badEmail: "In row {row}, “{value}” isn't an email address. Correct it, or leave the cell empty.",
    tooLong: 'In row {row}, “{value}…” is too long. A name can have 60 characters, and other details 200.',
    rounded:
      'In row {row}, the spreadsheet has rounded the ID to {value}. Format that column as text, and enter the IDs again.',
    sameId: 'Row {row} has the ID {value}, which an earlier row gives to someone else.',
  },
};
