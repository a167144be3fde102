import type { ComponentChildren, JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { LabStore } from '../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../client/storage/memory.ts';
import type { HostSpec } from '../../lab/index.ts';
import { headerOf } from '../../lab/script/header.ts';
import type { Locale } from '../words/index.ts';
import { LabContext } from './context.tsx';
import { LabPage } from './lab-page.ts';

/** Gives its children a lab that is never opened, as long as there is no real one. */
export function LabPlaceholder(props: {
  locale: Locale;
  hosts: readonly HostSpec[];
  children: ComponentChildren;
}): JSX.Element {
  const { locale, hosts, children } = props;
  const [placeholder] = useState(
    () =>
      new LabPage({
        locale,
        name: '',
        header: headerOf({ hosts }, ''),
        store: new LabStore(new MemoryBackend()),
        isReadOnly: true,
        connect: () => {
          throw new Error('A placeholder has no emulator.');
        },
      }),
  );
  return <LabContext.Provider value={useContext(LabContext) ?? placeholder}>{children}</LabContext.Provider>;
}
