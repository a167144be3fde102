import type { DataDetails } from '../../../../lab/details/data.ts';
import { plainPicture } from '../../map/model/plain-picture.ts';
import type { Diagram } from '../diagram.ts';

export const draw: Diagram<DataDetails> = ({ view, hosts, t }) => plainPicture(view, hosts, t);
