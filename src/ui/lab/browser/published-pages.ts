import type { View } from '../../../lab/index.ts';
import { publishedPorts } from '../map/model/published-ports.ts';

/** The addresses of published ports with a running task, in the order of the services. */
export const publishedPages = (view: View): string[] =>
  publishedPorts(view).flatMap(({ protocol, isServed, at: [first] }) =>
    protocol === 'tcp' && isServed && first
      ? `http://${first.host.address}${first.number === 80 ? '' : `:${first.number}`}/`
      : [],
  );
