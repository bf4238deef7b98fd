// Finds the small JPEG that cameras embed at the start of a photo (Exif, CIPA DC-008). Each further chunk costs 65 kB,
// so this asks only for the bytes that it needs, and skips the maker's notes and padding.
import { type Bytes, concat, equal, times, utf8 } from '../zone/bytes';

const START_OF_IMAGE = 0xffd8;
const [APP0, APP1] = [0xffe0, 0xffe1];
const SIGNATURE = utf8('Exif\0\0');
const LITTLE_ENDIAN = 0x4949;
const SHORT = 3;
const FIELD_BYTES = 12;
const MAX_SEGMENTS = 4;
const TAGS = { orientation: 0x112, exif: 0x8769, previewOffset: 0x201, previewBytes: 0x202, width: 0xa002, height: 0xa003 };

/** Returns fewer bytes at the end of the file. */
export type Read = (offset: number, length: number) => Promise<Bytes>;

/** The size is that of the upright photo, or 0 if the camera did not record it. */
export interface EmbeddedPreview { jpeg: Bytes; width: number; height: number }

const viewOf = (bytes: Bytes) => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Returns nothing if the file has no preview, or if its metadata is damaged. */
export async function embeddedPreview(read: Read): Promise<EmbeddedPreview | undefined> {
  try {
    const tiff = await findTiff(read);
    return tiff && await previewIn(tiff);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** The returned function cannot read beyond the Exif segment, which has at most 64 KiB. */
async function findTiff(read: Read): Promise<Read | undefined> {
  if (viewOf(await read(0, 2)).getUint16(0) !== START_OF_IMAGE) return undefined;
  for (let at = 2, count = 0; count < MAX_SEGMENTS; count++) {
    const header = await read(at, 4 + SIGNATURE.length);
    const marker = viewOf(header).getUint16(0);
    const [start, end] = [at + header.length, at + 2 + viewOf(header).getUint16(2)];
    if (marker < APP0) break;
    if (marker === APP1 && equal(header.subarray(4), SIGNATURE)) {
      return (offset, length) => start + offset + length <= end ? read(start + offset, length) : Promise.reject(new RangeError());
    }
    at = end;
  }
  return undefined;
}

async function previewIn(tiff: Read) {
  const header = viewOf(await tiff(0, 8));
  const little = header.getUint16(0) === LITTLE_ENDIAN;
  const main = await readDirectory(tiff, header.getUint32(4, little), little);
  const preview = await readDirectory(tiff, main.next, little);
  const jpeg = await tiff(preview.get(TAGS.previewOffset), preview.get(TAGS.previewBytes));
  if (viewOf(jpeg).getUint16(0) !== START_OF_IMAGE) return undefined;

  const details = await readDirectory(tiff, main.get(TAGS.exif), little);
  const orientation = main.get(TAGS.orientation);
  const sides = [details.get(TAGS.width), details.get(TAGS.height)];
  const [width, height] = orientation >= 5 && orientation <= 8 ? sides.reverse() : sides;
  return { jpeg: withOrientation(jpeg, orientation), width, height };
}

/** A missing directory has the offset 0, and a missing field the value 0. */
async function readDirectory(tiff: Read, offset: number, little: boolean) {
  const count = offset && viewOf(await tiff(offset, 2)).getUint16(0, little);
  const fields = viewOf(await tiff(offset + 2, count * FIELD_BYTES + 4));
  const values = new Map(times(count, i => i * FIELD_BYTES).map(at => [
    fields.getUint16(at, little),
    fields.getUint16(at + 2, little) === SHORT ? fields.getUint16(at + 8, little) : fields.getUint32(at + 8, little),
  ]));
  return { get: (tag: number) => values.get(tag) ?? 0, next: offset && fields.getUint32(count * FIELD_BYTES, little) };
}

/** Gives the preview an Exif segment with this one field, so that the browser turns it exactly as it turns the photo. */
function withOrientation(jpeg: Bytes, orientation: number) {
  const words = (...all: number[]) => Uint8Array.from(all.flatMap(it => [it >> 8, it]));
  const tiff = concat(utf8('MM'), words(42, 0, 8), words(1, TAGS.orientation, SHORT, 0, 1, orientation, 0), words(0, 0));
  return concat(words(START_OF_IMAGE, APP1, 2 + SIGNATURE.length + tiff.length), SIGNATURE, tiff, jpeg.subarray(2));
}
