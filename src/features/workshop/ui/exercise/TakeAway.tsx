import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { attributeText } from '../../../../text/html-text.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import type { WorkshopWords } from '../../words/index.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { CodeToCopy } from '../../../../ui/sharing/CodeToCopy.tsx';
import { packageMaker } from '../../../../ui/sharing/package-maker.ts';

interface Props {
  readonly source: string;
  readonly title: string;
  /** The frame that shows the exercise. */
  readonly address: string;
  /** The address of the folder of embedded labs. */
  readonly embed: string;
  readonly locale: Locale;
  readonly w: WorkshopWords;
  readonly copy: readonly [copy: string, copied: string];
}

/** The finished exercise as lines for one's own page, as a link, and as files. */
export function TakeAway({ source, title, address, embed, locale, w, copy }: Props): JSX.Element {
  const [state, setState] = useState<'' | 'making' | 'failed'>('');
  const t = { copy: copy[0], copied: copy[1] };
  // A text in the exercise could otherwise end the script element.
  const json = source.trim().replaceAll('<', String.raw`\u003c`);
  const codes = {
    element: `<script src="${embed}embed.js" async></script>
<swarm-lab lang="${locale}">
<script type="application/json">
${json}
</script>
</swarm-lab>`,
    frame: `<iframe src="${attributeText(address)}" title="${attributeText(title)}"
  width="100%" height="420" style="border: 0" loading="lazy" allow="clipboard-write"></iframe>`,
    link: address,
  };
  const save = async (): Promise<void> => {
    setState('making');
    try {
      const make = await packageMaker(embed);
      saveFile('exercise.zip', await make(source, locale, embed), 'application/zip');
      setState('');
    } catch {
      setState('failed');
    }
  };
  return (
    <>
      {(['element', 'frame', 'link'] as const).map((kind) => (
        <CodeToCopy key={kind} label={w[kind]} code={codes[kind]} t={t} />
      ))}
      <div class="row">
        <button type="button" class="btn" onClick={() => saveFile('exercise.json', source, 'application/json')}>
          {w.saveJson}
        </button>
        <button
          type="button"
          class="btn"
          aria-disabled={state === 'making'}
          onClick={() => state !== 'making' && void save()}
        >
          {w.savePackage}
        </button>
      </div>
      <p role="status">{state === 'making' ? w.making : state === 'failed' ? w.notProved : ''}</p>
    </>
  );
}
