/* oxlint-disable typescript/ban-ts-comment, typescript/no-namespace -- the only way to add to a package's types */
import type { SwarmLabElement, SwarmLabProps } from './element.ts';

/*
 * What `<swarm-lab>` takes in JSX and in Vue's templates. The bundler of types drops declarations for other modules, so
 * scripts/build/compile.ts appends what follows here. A page has at most some of these packages: the others are no mistake.
 */

declare global {
  interface HTMLElementTagNameMap {
    'swarm-lab': SwarmLabElement;
  }
}
// @ts-ignore
declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'swarm-lab': SwarmLabProps;
    }
  }
}
// @ts-ignore
declare module 'preact' {
  namespace JSX {
    interface IntrinsicElements {
      'swarm-lab': SwarmLabProps;
    }
  }
}
// @ts-ignore
declare module 'vue' {
  interface GlobalComponents {
    'swarm-lab': new () => { $props: SwarmLabProps };
  }
}
