/*
 * The modules that the script of incidents takes from the lab's script instead of bundling them again: those with state,
 * which must exist only once, and the layout with everything that it draws. build/scripts.ts lists them too.
 */

export * as signals from '@preact/signals';
export * as preact from 'preact';
export * as hooks from 'preact/hooks';
export * as jsx from 'preact/jsx-runtime';
export * as context from '../../ui/lab/context.tsx';
export * as richText from '../../ui/controls/RichText.tsx';
export * as layout from './FrameLayout.tsx';
