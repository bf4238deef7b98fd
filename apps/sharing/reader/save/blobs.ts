import type { Bytes } from '../zone/bytes';

/** The most that is held in memory where a browser cannot stream. */
export const MAX_MEMORY_BYTES = 250_000_000;

export async function collect(parts: AsyncIterable<Bytes>, type: string) {
  const all = [];
  for await (const part of parts) all.push(part);
  return new Blob(all, { type });
}

/** Valid until the signal aborts. */
export function urlOf(blob: Blob, signal: AbortSignal) {
  signal.throwIfAborted();
  const url = URL.createObjectURL(blob);
  signal.addEventListener('abort', () => URL.revokeObjectURL(url));
  return url;
}
