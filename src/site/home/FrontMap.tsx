import type { JSX } from 'preact';
import type { HostSpec, View } from '../../lab/index.ts';
import { createPalette } from '../../ui/lab/map/model/services.ts';
import type { Locale } from '../../ui/words/index.ts';
import { commonWords } from '../../ui/words/sections/common.ts';
import { LabPlaceholder } from '../../ui/lab/LabPlaceholder.tsx';
import { MapView } from '../../ui/lab/map/MapView.tsx';

/** The map of the home page's cluster as it will be after its set-up. It is drawn when the site is built. */
export function FrontMap(props: { locale: Locale; hosts: readonly HostSpec[]; view: View }): JSX.Element {
  const { locale, hosts, view } = props;
  return (
    <LabPlaceholder locale={locale} hosts={hosts}>
      <MapView hosts={hosts} view={view} palette={createPalette()} t={commonWords[locale]} />
    </LabPlaceholder>
  );
}
