import type { JSX } from 'preact';
import { Icon } from '../../../ui/controls/icons.tsx';
import { MoreMenu } from '../../../ui/controls/MoreMenu.tsx';
import * as css from './parts.module.css';

interface Props {
  id: string;
  class: string;
  label: string;
  disabled?: boolean;
  items: readonly { title: string; about: string; onSelect: () => void }[];
}

/** A button that opens a list of actions. */
export function MenuButton({ id, label, items, ...button }: Props): JSX.Element {
  const content = (
    <>
      {label}
      <Icon name="down" size={12} />
    </>
  );
  return (
    <MoreMenu id={id} label={label} button={{ ...button, content }}>
      {items.map(({ title, about, onSelect }) => (
        <button type="button" class={`btn quiet ${css.choice}`} key={title} onClick={onSelect}>
          <b>{title}</b> <small class="mute">{about}</small>
        </button>
      ))}
    </MoreMenu>
  );
}
