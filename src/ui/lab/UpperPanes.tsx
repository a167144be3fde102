import type { ComponentChildren, JSX } from 'preact';
import type { Messages } from '../words/index.ts';
import { Icon } from '../controls/icons.tsx';
import type { UpperView } from './layout.ts';
import { useLab } from './context.tsx';
import { lazy } from '../controls/lazy.tsx';
import { PaneOptions } from './LabMenu.tsx';
import { TerminalOptions } from './terminal/TerminalOptions.tsx';
import { DiagramView } from './diagrams/DiagramView.tsx';
import { loadEditorPane } from './lazy-panes.ts';
import { RegistryControl } from './map/RegistryControl.tsx';
import { MapView } from './map/MapView.tsx';
import { Tabs } from '../controls/Tabs.tsx';
import * as mapCss from './map/map.module.css';
import * as tabsCss from '../controls/tabs.module.css';
import * as css from './work.module.css';
import './time/small-toolbar.module.css';
import './small-lab.module.css';

const BrowserPane = lazy(() => import('./browser/BrowserPane.tsx'));
const ClusterTable = lazy(() => import('./map/ClusterTable.tsx'));
const EditorPane = lazy(loadEditorPane);

interface Props {
  t: Messages;
  /** The map as it will be once a new lab is set up. It is shown in place of the lab's own until then. */
  picture?: ComponentChildren;
  /** The rest of the toolbar, after the tabs. */
  timeBar: ComponentChildren;
  /** A button at the toolbar's end. */
  action?: ComponentChildren;
  /** Further buttons for the lab's menu. */
  children?: ComponentChildren;
}

/** The toolbar and its panes: the cluster, as a map or as a table with the same words; a browser; an editor. */
export function UpperPanes({ t, picture, timeBar, action, children }: Props): JSX.Element {
  const page = useLab();
  const { lab, hosts, layout } = page;
  const { view, palette } = page.drawn;
  const { upperView, showTable } = layout;
  const isPictured = Boolean(picture) && (lab.phase.is === 'opening' || lab.phase.is === 'preparing');
  const now = view && !isPictured ? page.asShown(view) : undefined;
  const shown = now ? upperView.value : 'map';
  const table = showTable.value && now !== undefined;
  const cover = layout.mapCover.value;
  const switchTable = (): void => {
    showTable.value = !table;
    layout.showPane('map');
  };
  const options = (
    <>
      <hr />
      {!cover && (
        <button type="button" class="btn quiet" onClick={switchTable}>
          <Icon name={table ? 'map' : 'table'} />
          {table ? t.asMap : t.asTable}
        </button>
      )}
      {now && !cover && <RegistryControl view={now} t={t} />}
      {children}
      <hr />
      <TerminalOptions t={t} hasShortcuts />
    </>
  );
  return (
    <section
      class={css.upper}
      id="map"
      tabIndex={-1}
      aria-label={t[shown]}
      data-pane={shown === 'map' && table ? 'table' : shown}
      data-tall={(shown === 'editor' && layout.expanded.value === 'map') || undefined}
    >
      <h2 class="vh">{t[shown]}</h2>
      <div class={tabsCss.tabs}>
        <Tabs
          label={t.views}
          tabs={[
            { id: 'map', label: t.cluster, icon: 'map' },
            { id: 'browser', label: t.browser, icon: 'browser', control: 'browser' },
            { id: 'editor', label: t.editor, icon: 'text', control: 'editor' },
          ]}
          selected={shown}
          panel="upper-pane"
          onSelect={(id) => layout.showPane(id as UpperView)}
        />
      </div>
      <PaneOptions.Provider value={options}>{timeBar}</PaneOptions.Provider>
      {action}
      <div
        class={`${css.pane} ${lab.phase.is === 'failed' ? mapCss.dimmed : ''}`}
        id="upper-pane"
        role="tabpanel"
        aria-label={t[shown]}
      >
        {now && shown === 'browser' ? (
          <BrowserPane view={now} t={t} />
        ) : now && shown === 'editor' ? (
          <EditorPane hosts={hosts} t={t} />
        ) : cover ? (
          cover
        ) : table ? (
          <ClusterTable view={now} palette={palette} t={t} />
        ) : picture ? (
          // The front page has a caption of its own.
          <>
            {isPictured && picture}
            <MapView hosts={hosts} view={now} palette={palette} t={t} />
          </>
        ) : (
          <DiagramView view={now} t={t} />
        )}
      </div>
    </section>
  );
}
