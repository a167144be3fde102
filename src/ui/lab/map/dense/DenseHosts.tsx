import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { View } from '../../../../lab/index.ts';
import { applyFilter, errorsOf, serviceRows, stateCounts, type MapFilter } from './dense-map.ts';
import type { HostRow } from '../model/hosts.ts';
import { failingTasks, isTroubled } from './problems.ts';
import type { Palette } from '../model/services.ts';
import type { TaskRow } from '../model/tasks.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { denseMapWords } from '../../../words/sections/dense-map.ts';
import { Icon } from '../../../controls/icons.tsx';
import { Status } from '../../../controls/status.tsx';
import { useLiveLab, useStage } from '../../context.tsx';
import { HostPanel } from '../HostPanel.tsx';
import { createKeyboardTargets, type KeyboardTargets } from '../keyboard.ts';
import { workloadsOn } from '../model/plain-picture.ts';
import { Overview } from './Overview.tsx';
import { Tile } from './Tile.tsx';
import { aboutTask } from '../../why/subjects.ts';
import { WhyButton } from '../../why/WhyButton.tsx';
import * as css from './dense-map.module.css';

interface Props {
  rows: readonly HostRow[];
  swarms: readonly View[];
  /** The tasks that have no node. */
  waiting: readonly TaskRow[];
  palette: Palette;
  targets: KeyboardTargets;
  t: Messages;
  isNew: (taskId: string) => boolean;
}

/**
 * Many hosts as tiles, with a hexagon for each task, so that all are in view. Beside them are the services, and the
 * whole panel of the host that had the focus last.
 */
export function DenseHosts(props: Props): JSX.Element {
  const { rows, swarms, waiting, palette, targets, t } = props;
  const { locale } = useStage();
  const terminals = useLiveLab()?.terminals;
  const mapWords = denseMapWords[locale];
  const tiles = useRef<HTMLDivElement>(null);
  const [chosen, setChosen] = useState<{ host: string; taskId?: string | undefined }>();
  const [wanted, setFilter] = useState<MapFilter>({ text: '', serviceId: undefined, onlyProblems: false });
  const [isStateOnly, setStateOnly] = useState(false);
  const row = rows.find(({ name }) => name === chosen?.host) ?? rows[0]!;
  const task = row.tasks.find(({ id }) => id === chosen?.taskId);
  const failing = failingTasks(rows);
  const errors = errorsOf(rows, failing);
  const services = serviceRows(swarms, rows, failing);
  // The chosen service may have been removed.
  const filter = { ...wanted, serviceId: services.find(({ id }) => id === wanted.serviceId)?.id };
  const shown = applyFilter(rows, filter, failing);
  const problems = failing.size + rows.filter(isTroubled).length;
  const next = (): void => {
    const all = [...tiles.current!.querySelectorAll<HTMLElement>('[data-problem]')];
    const here = all.findIndex(({ dataset }) => dataset['target'] === (chosen?.taskId ?? chosen?.host));
    all[(here + 1) % all.length]?.focus();
  };
  // A filter may hide the tile that has the map's tab stop.
  useEffect(() => targets.repair(tiles.current!), [targets, wanted]);
  return (
    // The arrow keys move between the elements inside; the tiles themselves take no focus.
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions
    <div
      class={css.dense}
      onKeyDown={(event) => {
        // The key's place, because it gives another letter while one writes Hangul.
        if (event.code !== 'KeyN' || event.altKey || event.ctrlKey || event.metaKey) return;
        if ((event.target as HTMLElement).matches('input, select')) return;
        event.preventDefault();
        next();
      }}
    >
      <div class="cluster">
        <div class={css.denseTop}>
          <div class="row">
            <label class={css.find}>
              <Icon name="search" size={14} />
              <input
                type="search"
                aria-label={mapWords.find}
                placeholder={mapWords.find}
                value={filter.text}
                spellcheck={false}
                autocapitalize="off"
                onInput={(event) => setFilter({ ...filter, text: event.currentTarget.value })}
              />
            </label>
            <button
              type="button"
              class="btn s"
              title={mapWords.stateOnlyHelp}
              aria-pressed={isStateOnly}
              onClick={() => setStateOnly(!isStateOnly)}
            >
              {mapWords.stateOnly}
            </button>
            <button
              type="button"
              class="btn s"
              aria-pressed={filter.onlyProblems}
              onClick={() => setFilter({ ...filter, onlyProblems: !filter.onlyProblems })}
            >
              {mapWords.onlyProblems}
            </button>
            <button
              type="button"
              class={problems > 0 ? 'btn s danger' : 'btn s'}
              title={mapWords.next}
              aria-disabled={problems === 0}
              onClick={next}
            >
              {problems === 0 ? mapWords.none : fill(mapWords.problems, { n: problems })}
              {problems > 0 && (
                <>
                  <span class="vh">{mapWords.next}</span> <kbd class="hide-s">N</kbd>
                </>
              )}
            </button>
          </div>
          <p class={css.chosenTask}>
            {task ? (
              <>
                <b class="mono">{task.name}</b> <Status glyph={task.glyph} word={task.word} />{' '}
                {failing.has(task.id) ? (
                  <span class={`mono ${css.error}`}>{errors.get(task.id)}</span>
                ) : (
                  <span class="mono faint">{task.image}</span>
                )}
                <WhyButton {...aboutTask(task)} />
              </>
            ) : (
              <span class="mute">{mapWords.help}</span>
            )}
          </p>
        </div>
        <div class={css.tiles} ref={tiles} style={{ '--longest': Math.max(...rows.map(({ name }) => name.length)) }}>
          {shown.hosts.map((each) => (
            <Tile
              key={each.name}
              {...{ row: each, errors, matching: shown.tasks, palette, targets, t, isStateOnly }}
              label={mapWords.tasks}
              isChosen={each === row}
              onChoose={(taskId) => setChosen({ host: each.name, taskId })}
              onOpen={() => terminals?.show(each.name)}
            />
          ))}
        </div>
        {shown.hosts.length === 0 && <p>{mapWords.noMatch}</p>}
      </div>
      <div class={css.beside}>
        <Overview
          {...{ services, palette }}
          w={mapWords}
          states={stateCounts(rows, waiting, failing)}
          chosen={filter.serviceId}
          onChoose={(serviceId) => setFilter({ ...filter, serviceId })}
        />
        <ChosenHost key={row.name} {...props} row={row} isPicked={chosen !== undefined} />
      </div>
    </div>
  );
}

/** The panel of one host. It's a tab stop of its own, in which the arrow keys stay. */
function ChosenHost(props: Props & { row: HostRow; isPicked: boolean }): JSX.Element {
  const { row, palette, t, isNew, isPicked } = props;
  const [targets] = useState(() => createKeyboardTargets(row.name));
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => targets.repair(panel.current!), [targets, row]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions
    <div
      class={isPicked ? `${css.chosenHost} ${css.picked}` : css.chosenHost}
      ref={panel}
      onKeyDown={(event) => {
        targets.onKeyDown(event);
        // Otherwise the map would move the focus as well.
        if (/^(Arrow|Home$|End$)/.test(event.key) && !event.altKey) event.stopPropagation();
      }}
    >
      <HostPanel
        key={row.name}
        row={row}
        picture={{ tiers: [[workloadsOn(row)]] }}
        tiers={[{}]}
        drawing={{ view: row.view, palette, targets, t, isNew }}
      />
    </div>
  );
}
