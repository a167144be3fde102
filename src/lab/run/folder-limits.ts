/** The most files and subfolders in a project's folder, and the most characters in them. */
export const folderLimits = { entries: 100, characters: 200_000 };
