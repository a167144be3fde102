/** The list of steps that were checked on a real swarm. */
export const checkedSteps = {
  count: '{n} of {all} checked',
  countPartly: '{n} of {all} checked, {partly} partly',
  status: {
    checked: 'checked',
    partly: 'partly checked',
    unchecked: "can't be checked",
    pending: 'not recorded yet',
  },
  challenges: 'Challenges',
  others: 'Lessons not recorded yet: {titles}',
};
