import { Component, type ComponentProps, type JSX } from 'preact';
import { HostPanel } from './HostPanel.tsx';
import { keep } from './model/keep.ts';

type Props = ComponentProps<typeof HostPanel>;

/** What a panel shows, as plain data. The time and the requests aren't part of it. */
function contentOf({ row: { view, ...row }, drawing: { specified }, ...layout }: Props): unknown {
  const { hosts, swarm, containers, faults } = view;
  return { ...layout, row, specified, hosts, swarm, containers, faults };
}

/** A host's panel that isn't drawn again for each visitor's request, several of which arrive in a second. */
export class SteadyHost extends Component<Props> {
  override shouldComponentUpdate(next: Props): boolean {
    const [before, { drawing }] = [contentOf(this.props), this.props];
    return (
      next.drawing.palette !== drawing.palette ||
      next.drawing.t !== drawing.t ||
      keep(before, contentOf(next)) !== before
    );
  }

  override render(props: Props): JSX.Element {
    return <HostPanel {...props} />;
  }
}
