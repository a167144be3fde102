import sharp from 'sharp';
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

test.each([true, false])('the name is beside the logo: %s', async (hasName) => {
  const beside = sharp(await drawLinkPicture({ hasName })).extract({ left: 750, top: 130, width: 250, height: 120 });
  expect(new Set(await beside.greyscale().raw().toBuffer()).size > 1).toBe(hasName);
});
