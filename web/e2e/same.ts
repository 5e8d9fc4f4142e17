// Compares two pictures.
import type { Page } from "@playwright/test";

// A picture as an address that a page may load.
export const address = (kind: string, file: Buffer): string => `data:${kind};base64,${file.toString("base64")}`;

// The share of the pixels that differ.
export const differs = (page: Page, addresses: string[]): Promise<number> =>
  page.evaluate(async (addresses) => {
    const [kept, drawn] = await Promise.all(
      addresses.map(async (address) => {
        const picture = new Image();
        picture.src = address;
        await picture.decode();
        const { naturalWidth: width, naturalHeight: height } = picture;
        const on = new OffscreenCanvas(width, height).getContext("2d");
        on?.drawImage(picture, 0, 0);
        return on?.getImageData(0, 0, width, height).data ?? new Uint8ClampedArray();
      }),
    );
    if (!kept || !drawn || kept.length !== drawn.length) return 1;
    let changed = 0;
    for (let place = 0; place < kept.length; place += 1) {
      if (Math.abs((kept[place] ?? 0) - (drawn[place] ?? 0)) > 40) changed += 1;
    }
    return changed / kept.length;
  }, addresses);
