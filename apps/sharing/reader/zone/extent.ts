import { Inflate } from 'pako/lib/inflate.js';
import type { ByteReader, Bytes } from './bytes';
import { check } from './refusal';

/** The plaintext of one chunk. */
export const CHUNK_BYTES = 65_520;
export const MAX_PACK_BYTES = 16_384 * CHUNK_BYTES;
const MAX_BLOCK_BYTES = 65_536;

/** A run of bytes in a pack; if `deflated` is above 0, it lies `skip` bytes into the compressed block at `offset`. */
export interface Extent { pack: number; offset: number; length: number; deflated: number; inflated: number; skip: number }

export const endOf = (extent: Extent) => extent.offset + (extent.deflated || extent.length);

export const slice = (extent: Extent, from: number, length: number): Extent =>
  extent.deflated ? { ...extent, skip: extent.skip + from, length } : { ...extent, offset: extent.offset + from, length };

export function readExtent(fields: ByteReader, maxInflatedBytes = MAX_BLOCK_BYTES): Extent {
  const [pack, offset, length, deflated] = [fields.u8(), fields.u32(), fields.u32(), fields.u32()];
  const [inflated, skip] = deflated ? [fields.u32(), fields.u32()] : [0, 0];
  const extent = { pack, offset, length, deflated, inflated, skip };
  check(length > 0 && endOf(extent) <= MAX_PACK_BYTES, 'bad-extent');
  check(!deflated || (inflated <= maxInflatedBytes && deflated < inflated && skip + length <= inflated), 'bad-extent');
  return extent;
}

/** For a part of the index, which is read into memory at once. */
export function readIndexExtent(fields: ByteReader, maxBytes = MAX_BLOCK_BYTES) {
  const extent = readExtent(fields, maxBytes);
  check(extent.length <= maxBytes, 'bad-extent');
  return extent;
}

/** Stops at the first byte too many, which DecompressionStream cannot. */
export function inflate(deflated: Bytes, inflatedBytes: number) {
  const inflater = new Inflate({ raw: true, chunkSize: inflatedBytes + 1 });
  let block: Bytes | undefined;
  inflater.onData = bytes => {
    check(bytes.length === inflatedBytes, 'bad-block');
    block = bytes;
  };
  check(inflater.push(deflated) && block && inflater.strm.avail_in === 0, 'bad-block');
  return block;
}
