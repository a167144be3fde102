/** The option in a frame's address by which a SCORM package's page marks its frame. */
export const packagedOption = 'packaged';

/** Whether this frame reports to a package's page. It must not offer other windows, where work would earn no marks. */
export const isPackaged = (): boolean => new URLSearchParams(location.search).has(packagedOption);
