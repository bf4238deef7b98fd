import { collect } from '../save/blobs';
import type { Files } from '../zone/files';
import type { Entry } from '../zone/pages';
import { check, Refusal } from '../zone/refusal';

const MAX_BYTES = 50_000_000;
/** A small file can describe a picture that fills a phone's memory, at four bytes for each pixel. */
export const MAX_PIXELS = 65_000_000;
/** Phones take photos of 200 megapixels, and a browser can decode a JPEG at a fraction of its size. */
const MAX_JPEG_PIXELS = 210_000_000;

/** The size is that of the upright original, also if the blob is its thumbnail. */
export interface Picture { blob: Blob; width: number; height: number }

export async function loadPicture(files: Files, file: Entry, type: string, signal: AbortSignal) {
  check(file.size <= MAX_BYTES, 'large-picture');
  check(type !== 'image/heic' || !('ImageDecoder' in window) || await ImageDecoder.isTypeSupported(type), 'unreadable-picture');
  const picture = await measure(await collect(files.read(file.start, file.size, signal), type));
  // Browsers go by the content, whatever the name says.
  const [firstByte] = new Uint8Array(await picture.blob.slice(0, 1).arrayBuffer());
  check(picture.width * picture.height <= (firstByte === 0xff ? MAX_JPEG_PIXELS : MAX_PIXELS), 'large-picture');
  return picture;
}

/** The browser reads only the header of an image that is never displayed. */
export function measure(blob: Blob) {
  const image = new Image();
  return new Promise<Picture>((resolve, reject) => {
    image.onload = () => resolve({ blob, width: image.naturalWidth, height: image.naturalHeight });
    image.onerror = () => reject(new Refusal('unreadable-picture'));
    image.src = URL.createObjectURL(blob);
  }).finally(() => {
    URL.revokeObjectURL(image.src);
    image.removeAttribute('src');
  });
}
