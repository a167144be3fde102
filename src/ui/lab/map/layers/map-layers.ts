import { signal } from '@preact/signals';
import { preference, savePreference } from '../../../storage/preferences.ts';

export const layerNames = ['networks', 'ports'] as const;
export type LayerName = (typeof layerNames)[number];

/** What the map shows besides hosts and tasks. The browser remembers the choice. */
export class MapLayers {
  readonly shown = signal<readonly LayerName[]>([]);
  /** The ID of the network whose tasks should stand out. */
  readonly network = signal<string | undefined>(undefined);

  /** Shows the layers that the learner chose last time. */
  restore(): void {
    const stored = preference('map-layers')?.split(' ') ?? [];
    this.shown.value = layerNames.filter((name) => stored.includes(name));
  }

  toggle(name: LayerName): void {
    this.shown.value = layerNames.filter((each) => this.shown.value.includes(each) !== (each === name));
    savePreference('map-layers', this.shown.value.join(' '));
  }
}
