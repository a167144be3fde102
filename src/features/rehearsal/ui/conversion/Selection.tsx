import type { JSX } from 'preact';
import { composeCandidates } from '../state/kinds.ts';
import { useRehearsal } from '../context.ts';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as css from '../conversion.module.css';

interface TicksProps {
  title: string;
  all: readonly string[];
  chosen: readonly string[];
  onChange: (chosen: string[]) => void;
}

function Ticks({ title, all, chosen, onChange }: TicksProps): JSX.Element {
  return (
    <fieldset>
      <legend>{title}</legend>
      {all.map((name) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={chosen.includes(name)}
            onChange={() =>
              onChange(chosen.includes(name) ? chosen.filter((each) => each !== name) : [...chosen, name])
            }
          />
          <span class="mono">{name}</span>
        </label>
      ))}
    </fieldset>
  );
}

/** `--file` and `--profile` of `docker compose`, if the project leaves a choice. */
export function Selection(): JSX.Element | null {
  const { session, w } = useRehearsal();
  const draft = session.draft.value;
  const { files, profiles } = draft.compose!;
  const {
    composeFiles = [],
    filesRead = [],
    profiles: named = [],
    activeProfiles = [],
  } = draft.conversion?.survey ?? {};
  const likely = composeCandidates(draft);
  const found = composeFiles.length > 0 ? composeFiles : filesRead.filter((path) => likely.includes(path));
  const used = files.length > 0 ? files : found;
  const candidates = [...new Set([...likely, ...used])];
  const allProfiles = [...new Set([...named, ...profiles])];
  const offersFiles = candidates.length > 1 || (candidates.length > 0 && found.length === 0);
  if (!offersFiles && allProfiles.length === 0) return null;
  return (
    <div class={`${boxCss.box} ${css.selection}`}>
      {offersFiles && (
        <Ticks
          title={w.project.composeFiles}
          all={candidates}
          chosen={used}
          onChange={(next) => session.choose({ files: next })}
        />
      )}
      {offersFiles && used.length > 1 && <p class="mute mono">{used.map((file) => `-f ${file}`).join(' ')}</p>}
      {allProfiles.length > 0 && (
        <Ticks
          title={w.project.profiles}
          all={allProfiles}
          chosen={profiles.length > 0 ? profiles : activeProfiles}
          onChange={(next) => session.choose({ profiles: next })}
        />
      )}
    </div>
  );
}
