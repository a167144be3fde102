/** What `<swarm-lab>` says itself, when it cannot load a frame. */
export const element = { notShown: 'The lab cannot be shown.' };
