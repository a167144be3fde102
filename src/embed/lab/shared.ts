/*
 * The modules that the scripts of incidents, the dock, the editor and Why? take from the lab's script instead of
 * bundling them again: those with state, which must exist only once, and the panes.
 * build/scripts.ts lists them too.
 */

export * as signals from '@preact/signals';
export * as preact from 'preact';
export * as hooks from 'preact/hooks';
export * as jsx from 'preact/jsx-runtime';
export * as context from '../../ui/lab/context.tsx';
export * as richText from '../../ui/controls/RichText.tsx';
export * as layout from '../../ui/embedded/FrameLayout.tsx';
export * as framedPage from '../../ui/embedded/framed-page.ts';
export * as panes from '../../ui/lab/LabPanes.tsx';
export * as labMenu from '../../ui/lab/LabMenu.tsx';
export * as whySlot from '../../ui/lab/why/WhySlot.tsx';
export * as connectPage from '../../ui/lab/connect-page.ts';
export * as liveRegion from '../../ui/lab/accessibility/LiveRegion.tsx';
export * as diagram from '../../ui/lab/diagrams/DiagramView.tsx';
export * as phoneInput from '../../ui/lab/terminal/PhoneInput.tsx';
export * as terminals from '../../ui/lab/terminal/Terminals.tsx';
export * as tip from '../../ui/lab/terminal/notices/Tip.tsx';
