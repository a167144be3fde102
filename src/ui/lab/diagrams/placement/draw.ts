import type { PlacementDetails } from '../../../../lab/details/placement.ts';
import { plainPicture } from '../../map/model/plain-picture.ts';
import type { Diagram } from '../diagram.ts';

export const draw: Diagram<PlacementDetails> = ({ view, hosts, t }) => plainPicture(view, hosts, t);
