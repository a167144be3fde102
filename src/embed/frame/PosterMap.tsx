import type { JSX } from 'preact';
import { fill, type Messages } from '../../ui/words/index.ts';
import type { View } from '../../lab/index.ts';
import { hostRows } from '../../ui/lab/map/model/hosts.ts';
import type { Palette } from '../../ui/lab/map/model/services.ts';
import { symbolOf } from '../../ui/lab/map/model/workloads.ts';
import { StillHosts, type StillHost } from '../../ui/lab/map/StillHosts.tsx';
import type { EmbedWords } from '../../ui/words/sections/embed.ts';
import * as machinesCss from '../../ui/lab/map/machines.module.css';

/** The most tasks that a host shows: more would push the other hosts out of view. */
const tasksShown = 6;

/** The poster's picture of the cluster: each host with its state and its tasks. */
export function PosterMap(props: { view: View; palette: Palette; t: Messages; w: EmbedWords }): JSX.Element {
  const { view, palette, t, w } = props;
  palette.learn(view);
  const hosts = hostRows(view, t).map(({ name, host, status, availability, manager, workloads }): StillHost => {
    const present = workloads.filter(({ look }) => look !== 'past');
    return {
      name,
      crown: manager,
      state: availability?.glyph ? { glyph: availability.glyph, word: availability.word } : status,
      isOff: !host.powered,
      tasks: present
        .slice(0, tasksShown)
        .map((each) => ({ ...symbolOf(each, palette.of), name: each.name, word: each.word })),
      note: present.length > tasksShown ? fill(w.more, { n: present.length - tasksShown }) : undefined,
    };
  });
  return (
    <div class={machinesCss.map} style={{ '--n': hosts.length }} role="group" aria-label={w.cluster}>
      <h2 class="vh">{w.cluster}</h2>
      <StillHosts hosts={hosts} />
    </div>
  );
}
