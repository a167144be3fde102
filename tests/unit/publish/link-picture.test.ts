import { expect, test } from 'vitest';
import { drawLinkPicture } from '../../../src/publish/astro/link-picture.ts';
import { linkPicture } from '../../../src/ui/render/link-picture.ts';

test('links have a small picture of the announced size', async () => {
  const png = await drawLinkPicture();
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  // The header of a PNG has its width and height.
  expect(linkPicture).toMatchObject({ width: png.readUInt32BE(16), height: png.readUInt32BE(20) });
  expect(png.length).toBeLessThan(20_000);
});
