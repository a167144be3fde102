import { afterEach, expect, test, vi } from 'vitest';
import { Layout } from '../../../../src/ui/lab/layout.ts';

afterEach(() => void vi.unstubAllGlobals());

// Earlier releases have left these names in their handovers.
test.each([
  ['terminal', 'map'],
  ['map', 'terminal'],
] as const)('asking for the %s shows the lab, even if its other half was expanded', (half, other) => {
  const dataset = {};
  vi.stubGlobal('document', { documentElement: { dataset, classList: { contains: () => false } } });
  const layout = new Layout();
  layout.toggleExpanded(other);
  layout.showView('lab');
  expect(layout.expanded.value).toBe(other);
  layout.showView('text');
  layout.showView(half);
  expect([layout.phoneView.value, layout.expanded.value, dataset]).toEqual(['lab', undefined, { view: 'lab' }]);
});
