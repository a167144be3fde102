import type { RoutesDetails } from '../../../../lab/details/routes.ts';
import { plainPicture } from '../../map/model/plain-picture.ts';
import type { Diagram } from '../diagram.ts';

export const draw: Diagram<RoutesDetails> = ({ view, hosts, t }) => plainPicture(view, hosts, t);
