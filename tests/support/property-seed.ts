import * as fc from 'fast-check';

/* Property tests try the same inputs in every run. `PROPERTY_SEED=NUMBER` makes them try others. */

fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) });
