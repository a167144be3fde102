/** The diagrams that a lab can be drawn as. The files in this folder read what they need besides the view. */
export const diagramNames = [
  'containers',
  'swarm',
  'replicas',
  'history',
  'placement',
  'managers',
  'networks',
  'routes',
  'data',
  'images',
  'stack',
  'architecture',
] as const;

export type DiagramName = (typeof diagramNames)[number];

export const isDiagramName = (name: unknown): name is DiagramName => diagramNames.some((each) => each === name);

/** What a diagram is about: the names of services, containers, images, networks, secrets, configs or volumes. */
export type Focus = readonly string[];

/** Authors write one name, a list, or names with commas or spaces between them. */
export const focusFrom = (written: string | readonly string[]): Focus =>
  [written].flat().flatMap((text) => text.match(/[^\s,]+/g) ?? []);

/** The diagrams that a player needs to show one. A moment of History is drawn as Replicas. */
export const diagramsFor = (name: DiagramName): DiagramName[] => (name === 'history' ? [name, 'replicas'] : [name]);
