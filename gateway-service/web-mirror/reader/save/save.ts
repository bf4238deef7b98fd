import { BlockReader } from '../zone/blocks';
import type { Bytes } from '../zone/bytes';
import { escapePath } from '../zone/paths';
import { check, Refusal } from '../zone/refusal';
import { collect, MAX_MEMORY_BYTES, urlOf } from './blobs';
import { offer, startWorker } from './streams';

const BLOCK_BYTES = 256 << 10;
/** Up to this size, the browser gets a download only when it is complete. */
const SMALL_BYTES = 16 << 20;
const START_MILLIS = 20_000;
/** For the browser to finish with what it was handed. */
const LINGER_MILLIS = 60_000;
/** No browser renders this type. */
const TYPE = 'application/octet-stream';

export interface Content { size: number; parts: AsyncIterator<Bytes> }

/** The most that this browser can save, if the size is above it. */
export async function exceededLimit(size: number) {
  return size <= MAX_MEMORY_BYTES || await startWorker() ? undefined : MAX_MEMORY_BYTES;
}

/** Resolves when the browser has every byte. */
export async function save(name: string, { size, parts }: Content, signal: AbortSignal, progress: (bytes: number) => void) {
  async function* blocks() {
    let done = 0;
    for await (const block of new BlockReader(parts).blocks(size, BLOCK_BYTES)) {
      progress(done += block.length);
      yield block;
    }
  }
  check(await exceededLimit(size) === undefined, 'too-large');
  if (size > SMALL_BYTES && await startWorker()) return stream(name, size, blocks(), signal);
  handOver(name, await collect(blocks(), TYPE));
}

function handOver(name: string, blob: Blob) {
  Object.assign(document.createElement('a'), { href: urlOf(blob, AbortSignal.timeout(LINGER_MILLIS)), download: name }).click();
}

function stream(name: string, size: number, blocks: AsyncIterator<Bytes>, signal: AbortSignal) {
  const headers = { 'Content-Type': TYPE, 'Content-Length': String(size), 'Content-Disposition': `attachment; filename*=UTF-8''${escapePath(name)}` };
  const frame = Object.assign(document.createElement('iframe'), { hidden: true });
  return new Promise<void>((resolve, reject) => {
    const interrupt = () => reject(new Refusal('interrupted'));
    const unstarted = setTimeout(interrupt, START_MILLIS);
    let requests = 0;
    signal.addEventListener('abort', () => reject(signal.reason));
    frame.src = offer(() => {
      clearTimeout(unstarted);
      // A second request would get the rest as if it were the start.
      if (++requests > 1) interrupt();
      return { status: 200, headers, blocks, ended: error => error ? reject(error) : resolve() };
    }, signal);
    document.body.append(frame);
  }).finally(() => setTimeout(() => frame.remove(), LINGER_MILLIS));
}
