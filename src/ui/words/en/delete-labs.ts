/** The dialog in which stored labs are deleted. */
export const deleteLabs = {
  title: 'Delete saved labs',
  about: "Choose the labs that you no longer need. You can't get them back, but your solved steps and results stay.",
  none: 'There are no other labs to delete.',
  earlier: '{name} (earlier lab)',
  details: '{time} · {n} {n|command|commands} · {size} KB',
  delete: 'Delete {n} {n|lab|labs}',
};
