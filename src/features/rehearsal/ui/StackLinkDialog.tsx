import { useEffect, useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { isStackName, maxStackBytes, stackFragment, type LinkedStack } from '../../../sharing/index.ts';
import { filePassage, ownValues } from '../../../sharing/private/index.ts';
import { fill, type Messages } from '../../../ui/words/index.ts';
import { Dialog } from '../../../ui/controls/Dialog.tsx';
import { pageAddress } from '../../../ui/layout/site-root.ts';
import { CodeToCopy } from '../../../ui/sharing/CodeToCopy.tsx';
import { ValuesGate } from '../../../ui/sharing/ValuesGate.tsx';
import { useRehearsal } from './context.ts';
import * as formsCss from '../../../ui/controls/forms.module.css';

/** The longest link that chat and email apps leave intact. */
const longestSafeLink = 8192;

interface Props {
  stack: Required<LinkedStack>;
  t: Messages;
}

/** Makes a link that deploys a stack file in the playground. */
export default function StackLinkDialog({ stack, t, onClose }: Props & { onClose: () => void }): JSX.Element {
  const { locale, w } = useRehearsal();
  const { name, file } = stack;
  const isTooLarge = new Blob([file]).size > maxStackBytes;
  const found = useMemo(() => ownValues([filePassage(`${name}.yml`, file)]), [name, file]);
  return (
    <Dialog locale={locale} title={w.link.title} onClose={onClose}>
      <div class={formsCss.fields}>
        <p>{w.link.about}</p>
        {isTooLarge || !isStackName(name) ? (
          <p class={formsCss.mistake}>
            {isTooLarge ? fill(w.link.tooLarge, { n: maxStackBytes / 1024 }) : w.link.longName}
          </p>
        ) : (
          <ValuesGate {...{ locale, found }}>{() => <StackLink {...{ stack, t }} />}</ValuesGate>
        )}
      </div>
    </Dialog>
  );
}

function StackLink({ stack: { name, file, engine }, t }: Props): JSX.Element | null {
  const w = useRehearsal().w.link;
  const [link, setLink] = useState('');
  useEffect(() => {
    let isLatest = true;
    void stackFragment({ name, file, engine }).then((hash) => isLatest && setLink(pageAddress(`lab/${hash}`)));
    return () => (isLatest = false);
  }, [name, file, engine]);
  if (link === '') return null;
  return (
    <>
      {link.length > longestSafeLink && <p>{w.long}</p>}
      <CodeToCopy label={w.link} code={link} t={t} />
      <CodeToCopy label={w.markdown} code={`[${w.text}](${link})`} t={t} />
    </>
  );
}
