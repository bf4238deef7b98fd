import { BlockReader } from '../zone/blocks';
import type { Files } from '../zone/files';
import type { Entry } from '../zone/pages';
import { offer } from './streams';

const BLOCK_BYTES = 65_536;
/** Some browsers take all that they are given, however little is played. */
const MAX_OPEN_RANGE_BYTES = 4 << 20;

/** A URL at which a player can seek in the file. */
export function offerMedia(files: Files, file: Entry, type: string, signal: AbortSignal, failed: (error: unknown) => void) {
  return offer(header => {
    const range = parseRange(header, file.size);
    const [from, to] = range ?? [0, file.size];
    const length = Math.max(0, to - from);
    const request = new AbortController();
    return {
      status: !range ? 200 : length ? 206 : 416,
      headers: {
        'Content-Type': type,
        'Content-Length': String(length),
        'Accept-Ranges': 'bytes',
        ...range && { 'Content-Range': `bytes ${length ? `${from}-${to - 1}` : '*'}/${file.size}` },
      },
      blocks: new BlockReader(files.read(file.start + from, length, request.signal)).blocks(length, BLOCK_BYTES),
      ended(error) {
        request.abort();
        if (error) failed(error);
      },
    };
  }, signal);
}

/** The first byte, and the one after the last. */
function parseRange(header: string | null, size: number) {
  const [, first, last] = /^bytes=(\d*)-(\d*)$/.exec(header ?? '') ?? [];
  if (first) return [Number(first), Math.min(size, last ? Number(last) + 1 : Number(first) + MAX_OPEN_RANGE_BYTES)];
  return last ? [Math.max(0, size - Number(last)), size] : undefined;
}
