import type { ReplicasDetails } from '../../../../lab/details/replicas.ts';
import { plainPicture } from '../../map/model/plain-picture.ts';
import type { Diagram } from '../diagram.ts';

export const draw: Diagram<ReplicasDetails> = ({ view, hosts, t }) => plainPicture(view, hosts, t);
