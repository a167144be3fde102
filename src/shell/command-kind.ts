import { dockerCommandsIn, programOf } from './invocations.ts';

/** What a line does, without its flags and values: `docker service ps`, `curl`. */
export function kindOf(line: string): string {
  const [docker] = dockerCommandsIn(line);
  return docker ? `docker ${docker.name}`.trim() : programOf(line) || line.trim().split(/\s/)[0]!;
}

export const onOneLine = (line: string): string => line.replace(/(\\\s|\s)+/g, ' ').trim();
