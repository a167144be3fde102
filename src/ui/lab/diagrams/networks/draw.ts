import type { NetworksDetails } from '../../../../lab/details/networks.ts';
import { plainPicture } from '../../map/model/plain-picture.ts';
import type { Diagram } from '../diagram.ts';

export const draw: Diagram<NetworksDetails> = ({ view, hosts, t }) => plainPicture(view, hosts, t);
