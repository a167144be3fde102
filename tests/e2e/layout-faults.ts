import type { Locator } from '@playwright/test';

/** The texts and shapes inside an element that overlap each other, are cut off, or lie outside what it shows. */
export const layoutFaults = (pane: Locator): Promise<string[]> =>
  pane.evaluate((root) => {
    const isClipped = (element: Element): boolean =>
      element !== root && (getComputedStyle(element).clipPath === 'inset(50%)' || isClipped(element.parentElement!));
    const isSeen = (element: Element): boolean =>
      !isClipped(element) &&
      element.checkVisibility({ visibilityProperty: true }) &&
      !element.closest('.short-name_prefix, .visitors_dots, .visitors_visits > .visitors_sentence');
    const parts = [
      ...root.querySelectorAll(
        '.status_hexg, .amounts_shape-cells, .amounts_shape-meter > i, .amounts_capacity, .wires_wire-stop',
      ),
    ]
      .filter(isSeen)
      .map((element) => ({
        element,
        name: element.getAttribute('class') ?? 'meter',
        box: element.getBoundingClientRect(),
      }));
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement: element, textContent } = walker.currentNode;
      const name = textContent!.trim();
      if (!name || !isSeen(element!)) continue;
      const range = document.createRange();
      range.selectNode(walker.currentNode);
      // A gauge's label that doesn't fit wraps out of sight.
      const { bottom = Infinity } = element!.closest('.amounts_capacity')?.getBoundingClientRect() ?? {};
      for (const box of range.getClientRects()) if (box.top < bottom) parts.push({ element: element!, name, box });
    }

    // The boxes of two lines of text overlap a little.
    const slack = 3;
    const encloses = (outer: DOMRect, { left, right, top, bottom }: DOMRect): boolean =>
      left > outer.left - slack &&
      right < outer.right + slack &&
      top > outer.top - slack &&
      bottom < outer.bottom + slack;
    const overflow = root.scrollHeight - root.clientHeight + root.scrollWidth - root.clientWidth;
    if (overflow > 1) return [`it has to be scrolled by ${overflow} pixels`];
    return parts.flatMap(({ element, name, box }, i) => {
      // These reach over a host's edge on purpose.
      const holder = element.closest('.bands_band.bands_shared, .host_host-state, .host_trouble, .host_outside')
        ? null
        : element.closest('.host_host');
      const frames = [root, holder, element.closest('.clip')].flatMap((frame) => frame ?? []);
      const isCut = frames.some((frame) => !encloses(frame.getBoundingClientRect(), box));
      const overlapping = parts
        .slice(0, i)
        .filter(
          (other) =>
            !other.element.contains(element) &&
            Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left) > slack &&
            Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top) > slack,
        );
      return [
        ...(isCut ? [`"${name}" is cut off`] : []),
        ...overlapping.map((other) => `"${name}" overlaps "${other.name}"`),
      ];
    });
  });
