import type { JSX } from 'preact';
import { ShortName } from './ShortName.tsx';

/** A host's IP address. Where it doesn't fit, only its last number is shown. */
export const HostAddress = ({ address }: { address: string }): JSX.Element => (
  <ShortName name={address} prefix={address.replace(/\d+$/, '')} />
);
