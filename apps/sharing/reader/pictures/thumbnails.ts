import { BlockReader } from '../zone/blocks';
import { Cache } from '../zone/cache';
import type { Files } from '../zone/files';
import type { Entry } from '../zone/pages';
import { Refusal } from '../zone/refusal';
import { embeddedPreview } from './exif';
import { Limiter } from './limiter';
import { loadPicture, MAX_PIXELS, measure, type Picture } from './picture';

/** They are kept compressed, at 10 to 60 kB each. */
const CACHED_THUMBNAILS = 600;
/** With a download beside them, these stay below the 32 requests that a mirror allows one visitor. */
const PREVIEWS_AT_ONCE = 12;
const ORIGINALS_AT_ONCE = 2;
const MAX_ORIGINAL_BYTES = 16_000_000;
const MAX_PREVIEW_PIXELS = 2_000_000;
const THUMBNAIL_PIXELS = 150_000;
/** A preview may have black bars. If its shape differs by more than this factor, it dates from before an edit. */
const MAX_SHAPE_FACTOR = 1.7;

/** Makes and keeps the thumbnails of one version. A result of null means that the picture has none. */
export class Thumbnails {
  private readonly cache = new Cache<string, Picture | null>(CACHED_THUMBNAILS);
  private readonly previews = new Limiter(PREVIEWS_AT_ONCE);
  private readonly originals = new Limiter(ORIGINALS_AT_ONCE);
  private readonly decoder = new Limiter(1);

  constructor(private readonly files: Files) {}

  has(file: Entry) {
    return this.cache.get(file.path) !== undefined;
  }

  /** Returns a thumbnail only if that needs no download of the whole picture. */
  async quick(file: Entry, type: string, signal: AbortSignal) {
    if (this.has(file) || type !== 'image/jpeg') return this.cache.get(file.path);
    const preview = await this.previews.run(signal, () => this.fromPreview(file, signal));
    return preview && this.cache.set(file.path, preview);
  }

  async get(file: Entry, type: string, signal: AbortSignal) {
    const quick = await this.quick(file, type, signal);
    if (quick !== undefined) return quick;
    return this.cache.set(file.path, file.size > MAX_ORIGINAL_BYTES ? null : await this.originals.run(signal, () => this.fromOriginal(file, type, signal)));
  }

  private async fromPreview(file: Entry, signal: AbortSignal) {
    const found = await embeddedPreview((offset, wanted) => {
      const length = Math.max(0, Math.min(wanted, file.size - offset));
      return new BlockReader(this.files.read(file.start + offset, length, signal)).take(length);
    });
    const preview = found && await measure(new Blob([found.jpeg], { type: 'image/jpeg' })).catch(() => undefined);
    if (!found || !preview || preview.width * preview.height > MAX_PREVIEW_PIXELS) return undefined;
    const { width, height } = found.width && found.height ? found : preview;
    const factor = (width / height) / (preview.width / preview.height);
    return Math.max(factor, 1 / factor) <= MAX_SHAPE_FACTOR ? { ...preview, width, height } : undefined;
  }

  private async fromOriginal(file: Entry, type: string, signal: AbortSignal) {
    try {
      const picture = await loadPicture(this.files, file, type, signal);
      return picture.width * picture.height > MAX_PIXELS ? null : await this.decoder.run(signal, () => shrink(picture).catch(() => null));
    } catch (error) {
      if (error instanceof Refusal && ['large-picture', 'unreadable-picture'].includes(error.code)) return null;
      throw error;
    }
  }
}

async function shrink(picture: Picture): Promise<Picture> {
  const scale = Math.min(1, Math.sqrt(THUMBNAIL_PIXELS / (picture.width * picture.height)));
  const canvas = new OffscreenCanvas(Math.ceil(picture.width * scale), Math.ceil(picture.height * scale));
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (!context) throw new Error('The browser has no canvas.');
  const bitmap = await createImageBitmap(picture.blob, { resizeWidth: canvas.width, resizeHeight: canvas.height, resizeQuality: 'medium' });
  // JPEG has no transparency.
  context.fillStyle = '#fff';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
  bitmap.close();
  return { ...picture, blob: await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.8 }) };
}
