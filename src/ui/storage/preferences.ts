import { localStore } from './safe-store.ts';

/* Preferences for the whole browser, such as the sizes of panes. Without storage they last as long as the page. */

const key = (name: string): string => `swarmbox:${name}`;

export const preference = (name: string): string | undefined => localStore.readText(key(name));

export const savePreference = (name: string, value: string): void => void localStore.writeText(key(name), value);

export const removePreference = (name: string): void => void localStore.writeText(key(name), undefined);
