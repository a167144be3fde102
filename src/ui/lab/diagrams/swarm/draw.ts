import type { SwarmDetails } from '../../../../lab/details/swarm.ts';
import { plainPicture } from '../../map/model/plain-picture.ts';
import type { Diagram } from '../diagram.ts';

export const draw: Diagram<SwarmDetails> = ({ view, hosts, t }) => plainPicture(view, hosts, t);
