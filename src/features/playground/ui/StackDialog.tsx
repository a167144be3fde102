import { useEffect, useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import { isStackName, maxStackBytes, stackFragment, type LinkedStack } from '../../../sharing/index.ts';
import { stackLab } from '../model/new-lab.ts';
import { fill, type Locale, type Messages } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { CodeToCopy } from '../../../ui/sharing/CodeToCopy.tsx';
import { filePassage, findSecrets } from '../../../sharing/secrets/index.ts';
import { SecretsGate } from '../../../ui/sharing/SecretsGate.tsx';
import { Dialog } from '../../../ui/controls/Dialog.tsx';
import { FileField, OpenFile } from './FileField.tsx';
import { RehearseLink } from './RehearseLink.tsx';
import { importErrorWords } from '../../../ui/words/sections/import-error.ts';

/** The longest link that chat and email apps leave intact. */
const longestSafeLink = 8192;

interface Props {
  locale: Locale;
  t: Messages;
  initialText: string;
  rehearsalPage: string | undefined;
  onStart: (name: string, start: SavedLab) => void;
  onClose: () => void;
}

/** Deploys a stack file in a new lab, and makes a link that does the same for other people. */
export default function StackDialog({ locale, t, initialText, rehearsalPage, onStart, onClose }: Props): JSX.Element {
  const w = playgroundWords[locale];
  const [file, setFile] = useState(initialText);
  const [typedName, setName] = useState<string>();
  const name = typedName ?? 'app';
  const [isUnreadable, setUnreadable] = useState(false);
  const isTooLarge = new Blob([file]).size > maxStackBytes;
  const isValid = file.trim() !== '' && !isTooLarge && isStackName(name);
  const found = useMemo(() => (isValid ? findSecrets([filePassage(`${name}.yml`, file)]) : []), [name, file, isValid]);
  const fileEvents = {
    onText: (text: string): void => {
      setFile(text);
      setUnreadable(false);
    },
    onUnreadable: () => setUnreadable(true),
  };
  return (
    <Dialog locale={locale} title={w.stackTitle} onClose={onClose}>
      <div class="fields">
        <p>
          {w.stackIntro} <RehearseLink page={rehearsalPage} file={file} name={typedName} label={w.rehearseIt} />
        </p>
        <div class="field drop-zone">
          <FileField label={w.stackField} text={file} rows={8} {...fileEvents} />
          <OpenFile label={w.chooseFile} {...fileEvents} />
          <small class="mistake" role="status">
            {isUnreadable
              ? importErrorWords[locale].encoding
              : isTooLarge && fill(w.stackTooLarge, { n: maxStackBytes / 1024 })}
          </small>
        </div>
        <div class="field">
          <label>
            <span>{w.stackName}</span>
            <input
              class="mono"
              value={name}
              spellcheck={false}
              autocapitalize="none"
              aria-invalid={!isStackName(name)}
              onInput={(event) => setName(event.currentTarget.value.trim())}
            />
          </label>
          <small class="mistake" role="status">
            {!isStackName(name) && w.invalidStackName}
          </small>
        </div>
        <button
          type="button"
          class="btn primary"
          aria-disabled={!isValid}
          onClick={() => isValid && onStart(name, stackLab({ name, file }))}
        >
          {w.deploy}
        </button>
        {isValid && (
          <>
            <h3>{w.linkTitle}</h3>
            <SecretsGate {...{ locale, found }}>{() => <StackLink {...{ locale, t, name, file }} />}</SecretsGate>
          </>
        )}
      </div>
    </Dialog>
  );
}

function StackLink({ locale, t, name, file }: Pick<Props, 'locale' | 't'> & LinkedStack): JSX.Element | null {
  const w = playgroundWords[locale];
  const [link, setLink] = useState('');
  useEffect(() => {
    let isLatest = true;
    void stackFragment({ name, file }).then((hash) => isLatest && setLink(location.origin + location.pathname + hash));
    return () => (isLatest = false);
  }, [name, file]);
  if (link === '') return null;
  return (
    <>
      <p>
        {w.linkIntro} {link.length > longestSafeLink && w.longLink}
      </p>
      <CodeToCopy label={w.link} code={link} t={t} />
      <CodeToCopy label={w.markdown} code={`[${w.linkText}](${link})`} t={t} />
    </>
  );
}
