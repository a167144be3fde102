/** The UDP ports on which nodes exchange their containers' packets, and their names and addresses. */
export const overlayPorts = { packets: 4789, names: 7946 } as const;
