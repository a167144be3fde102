/** The diagrams that a lab can be drawn as. Each has a file in this folder, which reads what the view doesn't have. */
export const diagramNames = ['swarm', 'replicas', 'placement', 'managers', 'networks', 'routes', 'data'] as const;

export type DiagramName = (typeof diagramNames)[number];

export const isDiagramName = (name: unknown): name is DiagramName => diagramNames.some((each) => each === name);
