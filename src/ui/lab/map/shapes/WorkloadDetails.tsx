import { Fragment, type JSX } from 'preact';
import type { View } from '../../../../lab/index.ts';
import { closeAfterChoice } from '../../../controls/MoreMenu.tsx';
import { Status } from '../../../controls/status.tsx';
import { fill, type Messages } from '../../../words/index.ts';
import { useLiveLab } from '../../context.tsx';
import { Commands } from '../Commands.tsx';
import { aboutTask } from '../../why/subjects.ts';
import { WhyButton } from '../../why/WhyButton.tsx';
import { briefError } from '../brief-error.ts';
import { predecessorsOf, stateWord } from '../model/tasks.ts';
import { isStandalone, thingOf, type Workload } from '../model/workloads.ts';
import * as css from './workload-marks.module.css';

interface Props {
  workload: Workload;
  view: View;
  t: Messages;
}

function factsOf({ workload: { row, container, image }, view, t }: Props): [term: string, value: string][] {
  const task = row?.task;
  const networks = task
    ? task.networks.map(({ networkId, addresses }) => [
        view.swarm?.networks[networkId]?.name,
        addresses[0]?.split('/')[0],
      ])
    : Object.entries(container?.networks ?? {});
  return [
    ['ID', task?.id.slice(0, 12) ?? ''],
    [t.image, image],
    [t.desired, stateWord(task?.desiredState ?? '')],
    [t.message, task?.message ?? ''],
    [t.error, task?.error ?? ''],
    [t.container, (task?.containerId ?? container?.id ?? '').slice(0, 12)],
    [t.diagrams.names.networks, networks.map((each) => each.join(' ')).join('\n')],
  ];
}

/** What there is to know about a task or container, and the tasks that came before it. */
export default function WorkloadDetails(props: Props): JSX.Element {
  const { workload, view, t } = props;
  const { row, name, glyph, word } = workload;
  const earlier = row ? predecessorsOf(row.task!, view, t) : [];
  const diagrams = useLiveLab()?.diagrams;
  // A question may be about any of them.
  const facts = diagrams?.hidesCause.value && diagrams.awaitsAnswer.value ? [] : factsOf(props);
  return (
    <section class={css.workloadDetails} role="group" aria-label={name} onClickCapture={closeAfterChoice}>
      <p>
        <b class="mono">{row?.name ?? name}</b>
        <Status {...{ glyph, word }} />
        {row && <WhyButton {...aboutTask(row)} isExpected />}
        {view.swarm && isStandalone(workload) && t.standalone}
      </p>
      {facts.length > 0 && (
        <dl class="about">
          {facts.map(
            ([term, value]) =>
              value && (
                <Fragment key={term}>
                  <dt>{term}</dt>
                  <dd>{value}</dd>
                </Fragment>
              ),
          )}
        </dl>
      )}
      {earlier.length > 0 && <b>{fill(t.pastTasks, { n: earlier.length })}</b>}
      {earlier.map((each) => (
        <p key={each.id}>
          <span class="mono">{view.swarm!.nodes[each.task!.nodeId]?.hostname}</span>
          <Status glyph={each.glyph} word={each.word} />
          <WhyButton {...aboutTask(each)} />
          {each.task!.error && <small>{briefError(each.task!.error)}</small>}
        </p>
      ))}
      <Commands thing={thingOf(workload)} />
    </section>
  );
}
