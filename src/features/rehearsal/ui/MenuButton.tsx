import { useEffect, useId, useRef, useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import { Icon } from '../../../ui/controls/icons.tsx';

interface Props {
  class: string;
  label: string;
  /** What the button shows, if that isn't its label. */
  children?: ComponentChildren;
  disabled?: boolean;
  items: readonly { title: string; about: string; onSelect: () => void }[];
}

/** A button that opens a list of actions. */
export function MenuButton({ class: style, label, children, disabled = false, items }: Props): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const id = useId();
  const close = (): void => {
    setOpen(false);
    button.current!.focus();
  };
  useEffect(() => {
    if (!isOpen) return undefined;
    const end = new AbortController();
    const leave = ({ target }: Event): void => {
      if (!button.current!.parentElement!.contains(target as Node)) setOpen(false);
    };
    for (const type of ['pointerdown', 'focusin']) document.addEventListener(type, leave, end);
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && close(), end);
    return () => end.abort();
  }, [isOpen]);
  return (
    <div class="dropdown">
      <button
        type="button"
        class={style}
        ref={button}
        disabled={disabled}
        aria-label={label}
        aria-expanded={isOpen}
        aria-controls={id}
        onClick={() => setOpen(!isOpen)}
      >
        {children ?? label}
        <Icon name="down" size={12} />
      </button>
      <ul id={id} hidden={!isOpen}>
        {items.map(({ title, about, onSelect }) => (
          <li key={title}>
            <button
              type="button"
              onClick={() => {
                close();
                onSelect();
              }}
            >
              <b>{title}</b> <small>{about}</small>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
