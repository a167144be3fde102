/** The option in a frame's address by which a SCORM package's page marks its frame. */
export const packagedOption = 'packaged';

/** Whether this frame reports to a package's page. It must not offer other windows, where work would earn no marks. */
export const isPackaged = (): boolean => new URLSearchParams(location.search).has(packagedOption);

/** Whether the embedding page stores this frame's work, which it couldn't do for a window of the lab's own. */
export const isStoredByPage = (): boolean => isPackaged() || new URLSearchParams(location.search).has('remember');
