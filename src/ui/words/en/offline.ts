/** The offline copy, and new releases. */
export const offline = {
  complete: 'The whole course is available offline in this language.',
  downloading: 'Downloading the course for offline use.',
  progress: 'Download progress',
  onRequest: "Data saving is on, so the course hasn't been downloaded for offline use.",
  download: 'Download',
  interrupted: 'The offline download is paused. It will continue when the site can be reached again.',
  full: "Your browser doesn't have enough storage to keep the course offline.",
  again: 'Resume',
  tryAgain: 'Try again',
  newRelease: 'A new version is available. Reloading keeps your lab, your edits and your progress.',
  replaced: "The site has been updated, so this page needs a reload. Copy anything you haven't saved first.",
  updated: 'The page has reloaded to get a new version of the site.',
  noLanguage: "The other language isn't available offline yet. Open it once while you're online.",
  reload: 'Reload',
  later: 'Later',
};
