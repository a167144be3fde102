import { unpack } from '../../ui/embedded/fragment.ts';

/*
 * The script that finds the exercise of a lab in an address, so that the poster can show its title. frame.ts loads it as
 * `swarmboxRecorded`, and only for such addresses: it contains the whole reader of shared labs.
 */

export default async function exerciseOf(packed: string): Promise<string | undefined> {
  return (await unpack(packed)).exercise;
}
