import { BlockReader } from '../zone/blocks';
import type { Bytes } from '../zone/bytes';
import { escapePath } from '../zone/paths';
import { check, Refusal } from '../zone/refusal';
import { collect, MAX_MEMORY_BYTES, urlOf } from './blobs';
import { isEmbedded } from './device';
import { clearStaging, stage } from './staging';
import { offer, startWorker } from './streams';

const BLOCK_BYTES = 1 << 20;
/** Up to this size, every browser saves from memory. */
const SMALL_BYTES = 16 << 20;
const START_MILLIS = 20_000;
/** For the browser to finish with what it was handed. */
const LINGER_MILLIS = 60_000;
/** No browser renders this type. */
const TYPE = 'application/octet-stream';

export interface Content { size: number; parts: AsyncIterator<Bytes> }

/** Only Chromium fails a download whose stream fails. WebKit keeps the part under the file's name, and Firefox waits for ever. */
const canStream = async () => 'userAgentData' in navigator && !isEmbedded && await startWorker();

/** The most that this browser can save, if the size is above it. */
export async function exceededLimit(size: number) {
  if (size <= MAX_MEMORY_BYTES || await canStream()) return undefined;
  const room = await clearStaging();
  return size <= room ? undefined : Math.max(room, MAX_MEMORY_BYTES);
}

/** A browser that has read a stream to its end has saved it. The page never learns what becomes of a file that it hands over whole. */
export type Delivery = 'streamed' | 'handed-over';

/** Resolves when the browser has every byte. */
export async function save(name: string, { size, parts }: Content, signal: AbortSignal, progress: (bytes: number) => void): Promise<Delivery> {
  async function* blocks() {
    let done = 0;
    for await (const block of new BlockReader(parts).blocks(size, BLOCK_BYTES)) {
      progress(done += block.length);
      yield block;
    }
  }
  check(await exceededLimit(size) === undefined, 'too-large');
  if (size > SMALL_BYTES && await canStream()) return stream(name, size, blocks(), signal);
  const blob = size > SMALL_BYTES && size <= await clearStaging() ? await stage(blocks()) : await collect(blocks(), TYPE);
  signal.throwIfAborted();
  if (blob.size !== size) throw new Error('the browser has not stored every byte');
  handOver(name, blob.slice(0, size, TYPE));
  return 'handed-over';
}

function handOver(name: string, blob: Blob) {
  Object.assign(document.createElement('a'), { href: urlOf(blob, AbortSignal.timeout(LINGER_MILLIS)), download: name }).click();
}

function stream(name: string, size: number, blocks: AsyncIterator<Bytes>, signal: AbortSignal) {
  const headers = { 'Content-Type': TYPE, 'Content-Length': String(size), 'Content-Disposition': `attachment; filename*=UTF-8''${escapePath(name)}` };
  const frame = Object.assign(document.createElement('iframe'), { hidden: true });
  return new Promise<Delivery>((resolve, reject) => {
    const interrupt = () => reject(new Refusal('interrupted'));
    const unstarted = setTimeout(interrupt, START_MILLIS);
    let requests = 0;
    signal.addEventListener('abort', () => reject(signal.reason));
    frame.src = offer(() => {
      clearTimeout(unstarted);
      // A second request would get the rest as if it were the start.
      if (++requests > 1) interrupt();
      return { status: 200, headers, blocks, ended: error => error ? reject(error) : resolve('streamed') };
    }, signal);
    document.body.append(frame);
  }).finally(() => setTimeout(() => frame.remove(), LINGER_MILLIS));
}
