import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { ScriptMoment } from '../../lab/index.ts';
import { copyText } from '../controls/clipboard.ts';
import { Dialog } from '../controls/Dialog.tsx';
import { LabContext } from '../lab/context.tsx';
import type { LabPage } from '../lab/lab-page.ts';
import { LabGate } from '../sharing/LabGate.tsx';
import { embedWords } from '../words/sections/embed.ts';
import * as css from './header-controls.module.css';

interface Props {
  page: LabPage;
  moment: ScriptMoment;
  /** Says what the address is for. */
  text: string;
  /** Resolves to undefined if the lab doesn't fit into an address. */
  addressOf: (moment: ScriptMoment) => Promise<string | undefined>;
  onClose: () => void;
}

/** Shows the address of a frame's lab, and copies it. */
export function AddressDialog({ page, moment, onClose, ...props }: Props): JSX.Element {
  const { locale } = page;
  const w = embedWords[locale];
  return (
    <LabContext.Provider value={page}>
      <Dialog locale={locale} title={w.address} onClose={onClose}>
        <LabGate moment={moment} canCut>
          {(shared) => <Address {...props} moment={shared} label={w.address} tooLarge={w.large} />}
        </LabGate>
      </Dialog>
    </LabContext.Provider>
  );
}

function Address(props: Omit<Props, 'page' | 'onClose'> & { label: string; tooLarge: string }): JSX.Element | null {
  const { moment, addressOf, text, label, tooLarge } = props;
  const [made, setMade] = useState<{ of: ScriptMoment; address: string | undefined }>();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    let isLatest = true;
    void addressOf(moment).then((address) => isLatest && setMade({ of: moment, address }));
    return () => (isLatest = false);
  }, [moment, addressOf]);
  useEffect(() => {
    field.current?.select();
    if (made?.address !== undefined) void copyText(made.address);
  }, [made]);
  if (made?.of !== moment) return null;
  if (made.address === undefined) return <p role="alert">{tooLarge}</p>;
  return (
    <div class={css.labAddress}>
      <p>{text}</p>
      <input ref={field} readOnly value={made.address} aria-label={label} />
    </div>
  );
}
