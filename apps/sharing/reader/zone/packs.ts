import { type Bytes, concat, times } from './bytes';
import { Cache } from './cache';
import { decrypt, importKey } from './crypto';
import { CHUNK_BYTES, endOf, type Extent, inflate, MAX_PACK_BYTES, slice } from './extent';
import { early, readAhead } from './promises';
import { check } from './refusal';

/** The most that a mirror sends for one request. */
const BATCH_CHUNKS = 16;
const BATCH_EXTENTS = 4_096;
const BATCHES_AHEAD = 3;
const CACHED_CHUNKS = 64;

/** Starts to fetch consecutive chunks of a pack, and gives the verified ciphertext of each. */
export type ChunkSource = (pack: string, first: number, count: number, signal: AbortSignal) => Promise<Bytes>[];

type Extents = AsyncIterable<Extent> | Iterable<Extent>;

/** By chunk key: the pack's number times 2^16, plus the chunk's index. */
type Chunks = Map<number, Promise<Bytes>>;

const keyAt = (pack: number, offset: number) => pack << 16 | Math.floor(offset / CHUNK_BYTES);

function keysOf(extent: Extent) {
  const first = keyAt(extent.pack, extent.offset);
  return times(keyAt(extent.pack, endOf(extent) - 1) - first + 1, i => first + i);
}

/** Reads extents: fetches, decrypts and inflates what they touch, about 4 MiB ahead. */
export class Packs {
  private readonly packs = new Map<number, { id: string; key: CryptoKey; bytes: number }>();
  private readonly recent = new Cache<number, Bytes>(CACHED_CHUNKS);

  constructor(private readonly source: ChunkSource) {}

  async add(number: number, id: string, key: Bytes, bytes: number) {
    check(!this.packs.has(number) && bytes >= 1 && bytes <= MAX_PACK_BYTES, 'bad-pack');
    this.packs.set(number, { id, key: await importKey(key), bytes });
  }

  async read(extent: Extent, signal: AbortSignal) {
    const parts = [];
    for await (const part of this.stream([extent], signal)) parts.push(part);
    return concat(...parts);
  }

  /** The parts may be cached, so they must not be changed or transferred. */
  async* stream(extents: Extents, signal: AbortSignal) {
    let previous: Chunks = new Map();
    const started = readAhead(this.batches(extents), BATCHES_AHEAD, batch => {
      previous = this.fetch(batch.keys, previous, signal);
      return { parts: batch.parts, chunks: previous };
    });
    for await (const { parts, chunks } of started) {
      for (const part of parts) {
        signal.throwIfAborted();
        yield await extract(part, chunks);
      }
    }
  }

  private packOf(number: number) {
    const pack = this.packs.get(number);
    check(pack, 'bad-extent');
    return pack;
  }

  private async* batches(extents: Extents) {
    let batch = { parts: [] as Extent[], keys: new Set<number>() };
    for await (const extent of extents) {
      check(endOf(extent) <= this.packOf(extent.pack).bytes, 'bad-extent');
      for (const part of splitAtChunks(extent)) {
        batch.parts.push(part);
        keysOf(part).forEach(key => batch.keys.add(key));
        if (batch.keys.size >= BATCH_CHUNKS || batch.parts.length >= BATCH_EXTENTS) {
          yield batch;
          batch = { parts: [], keys: new Set() };
        }
      }
    }
    yield batch;
  }

  /** One request for each run of chunks that is neither cached nor on its way. */
  private fetch(keys: Set<number>, previous: Chunks, signal: AbortSignal) {
    const chunks: Chunks = new Map();
    const runs: { first: number; count: number }[] = [];
    for (const key of [...keys].sort((a, b) => a - b)) {
      const known = this.recent.get(key) ?? previous.get(key);
      const run = runs.at(-1);
      if (known) chunks.set(key, Promise.resolve(known));
      else if (run && run.first + run.count === key && run.count < BATCH_CHUNKS) run.count++;
      else runs.push({ first: key, count: 1 });
    }
    for (const { first, count } of runs) {
      this.source(this.packOf(first >> 16).id, first & 0xffff, count, signal)
        .forEach((sealed, i) => chunks.set(first + i, early(this.open(first + i, sealed))));
    }
    return chunks;
  }

  private async open(key: number, sealed: Promise<Bytes>) {
    return this.recent.set(key, await decrypt(this.packOf(key >> 16).key, key & 0xffff, await sealed, 'bad-chunk'));
  }
}

function* splitAtChunks(extent: Extent) {
  for (let from = 0; from < extent.length;) {
    const length = Math.min(extent.length - from, extent.deflated ? Infinity : CHUNK_BYTES - (extent.offset + from) % CHUNK_BYTES);
    yield slice(extent, from, length);
    from += length;
  }
}

async function extract(extent: Extent, chunks: Chunks): Promise<Bytes> {
  const parts = [];
  for (let at = extent.offset; at < endOf(extent);) {
    const chunk = await chunks.get(keyAt(extent.pack, at));
    const from = at % CHUNK_BYTES;
    const count = Math.min(endOf(extent) - at, CHUNK_BYTES - from);
    check(chunk && from + count <= chunk.length, 'bad-chunk');
    parts.push(chunk.subarray(from, from + count));
    at += count;
  }
  const stored = parts.length === 1 ? parts[0] : concat(...parts);
  return extent.deflated ? inflate(stored, extent.inflated).subarray(extent.skip, extent.skip + extent.length) : stored;
}
