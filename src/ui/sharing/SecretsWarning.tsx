import { useMemo } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Moment } from '../../client/moments.ts';
import type { Script } from '../../lab/index.ts';
import { typedSecrets } from '../../sharing/typed-secrets.ts';
import { useLab } from '../lab/context.tsx';
import { fill } from '../words/index.ts';
import { sharingWords } from '../words/sections.ts';

/** Says which kinds of secrets a script contains and where, but never their values. */
export function SecretsWarning(props: { script: Script; moments: readonly Moment[] }): JSX.Element | null {
  const { script, moments } = props;
  const { locale } = useLab();
  const w = sharingWords[locale];
  const found = useMemo(() => {
    const typed = moments.filter(({ kind, lineCount }) => kind === 'command' && lineCount < script.lines.length);
    // The files with which a lesson begins have no moment.
    const saved = new Set(moments.flatMap(({ kind, lineCount }) => (kind === 'action' ? lineCount : [])));
    return typedSecrets(script, typed, (line) => saved.has(line));
  }, [script, moments]);
  if (found.length === 0) return null;
  return (
    <div class="secrets" role="alert">
      <b>{w.secrets}</b>
      <ul>
        {found.map(({ source, host = '', path = '', kinds }, i) => (
          <li key={i}>
            {fill(w.secretPlaces[source], { host, path })}: {kinds.map((kind) => w.secretKinds[kind]).join(', ')}
          </li>
        ))}
      </ul>
      {w.secretsText} {found.some(({ source }) => source === 'swarm') ? w.importAgain : w.shareEarlier}
    </div>
  );
}
