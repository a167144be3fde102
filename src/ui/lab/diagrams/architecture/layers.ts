import type { ServiceView } from '../../../../lab/index.ts';
import type { Graph } from './graph.ts';

/** More columns than these wouldn't fit a phone. */
export const mostLayers = 3;

const mean = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0) / numbers.length;

/** Divides the services into columns, with those that publish ports first, and callers before what they call. */
export function layersOf(graph: Graph): ServiceView[][] {
  const { services } = graph;
  const depths = new Map(services.map((each) => [each, depthOf(each, graph, [])]));
  const layers = Array.from({ length: mostLayers }, (_, i) =>
    services.filter((each) => Math.min(depths.get(each)!, mostLayers - 1) === i),
  ).filter((layer) => layer.length > 0);
  // Twice, so that the columns on both sides have had their say.
  return [1, 2].reduce((ordered) => untangled(ordered, graph), layers);
}

/** @param callees the way back, which ends a cycle */
function depthOf(service: ServiceView, graph: Graph, callees: readonly ServiceView[]): number {
  if (service.ports.length > 0) return 0;
  if (callees.length >= mostLayers) return 0;
  const { services, edges } = graph;
  const callers = edges.flatMap(({ from, to }) => (to === service && !callees.includes(from) ? from : []));
  if (callers.length > 0) return 1 + Math.max(...callers.map((each) => depthOf(each, graph, [...callees, service])));
  if (callees.length > 0) return 0;
  // One that nobody calls, such as a worker or a backup, goes right before what it calls.
  const called = edges.flatMap(({ from, to }) => (from === service ? depthOf(to, graph, [service]) : []));
  return called.length > 0 ? Math.max(0, Math.min(...called) - 1) : Number(services.some(({ ports }) => ports.length));
}

/** Moves each service level with its neighbors, so that few links cross. */
function untangled(layers: readonly ServiceView[][], { edges }: Graph): ServiceView[][] {
  const result = [...layers];
  const heightOf = (service: ServiceView): number => {
    const layer = result.find((each) => each.includes(service))!;
    return (layer.indexOf(service) + 0.5) / layer.length;
  };
  const wantedBy = (service: ServiceView): number => {
    const neighbors = edges.flatMap(({ from, to }) => (from === service ? to : to === service ? from : []));
    return neighbors.length > 0 ? mean(neighbors.map(heightOf)) : heightOf(service);
  };
  for (const [i, layer] of layers.entries()) result[i] = layer.toSorted((a, b) => wantedBy(a) - wantedBy(b));
  return result;
}
