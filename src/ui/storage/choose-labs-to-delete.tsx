import { lazy } from '../controls/lazy.tsx';
import { openInBody } from '../controls/open-in-body.ts';
import type { LabPage } from '../lab/lab-page.ts';

const DeleteLabs = lazy(() => import('./DeleteLabs.tsx'));

export const chooseLabsToDelete = (page: LabPage): void =>
  openInBody((close) => <DeleteLabs page={page} t={page.t} onClose={close} />);
