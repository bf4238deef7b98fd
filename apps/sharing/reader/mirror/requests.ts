import { BlockReader } from '../zone/blocks';
import { sleep } from '../zone/promises';
import { check, Refusal } from '../zone/refusal';

const STALL_MILLIS = 20_000;
const FIRST_PAUSE_MILLIS = 250;
const MAX_PAUSE_MILLIS = 5_000;
const FINAL_REFUSALS = ['unknown', 'withdrawn', 'expired', 'superseded', 'not-held', 'budget-spent'];

export interface Records {
  /** For those that are still missing after `done`. */
  url(done: number): string;
  count: number;
  bytes: number;
  /** Of failures in a row. */
  maxAttempts: number;
}

/** Fetches records of one size. After a broken or stalled connection it continues with the first that is missing. */
export async function* fetchRecords(records: Records, signal: AbortSignal, onWaiting: (waiting: boolean) => void) {
  for (let done = 0, failures = 0; done < records.count;) {
    try {
      const body = new BlockReader(fetchBody(records.url(done), (records.count - done) * records.bytes, signal));
      for (; done < records.count; done++) {
        const record = await body.take(records.bytes);
        failures = 0;
        onWaiting(false);
        yield record;
      }
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof Refusal) throw error;
      check(++failures < records.maxAttempts, 'unreachable');
      if (failures > 1) onWaiting(true);
      await sleep(Math.min(MAX_PAUSE_MILLIS, FIRST_PAUSE_MILLIS * 2 ** (failures - 1)));
    }
  }
}

async function* fetchBody(url: string, bytes: number, signal: AbortSignal) {
  signal.throwIfAborted();
  const request = new AbortController();
  const abort = () => request.abort();
  async function guarded<T>(step: Promise<T>) {
    const timer = setTimeout(abort, STALL_MILLIS);
    signal.addEventListener('abort', abort);
    if (signal.aborted) abort();
    try {
      return await step;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', abort);
    }
  }

  const response = await guarded(fetch(url, { signal: request.signal, cache: 'no-store', redirect: 'error' }));
  // A proxy's own error page has no such header, and is worth another attempt.
  const refusal = response.headers.get('Mesh-Refusal') ?? '';
  check(!FINAL_REFUSALS.includes(refusal), refusal);
  if (!response.ok || !response.body) return abort();
  const reader = response.body.getReader();
  for (let left = bytes; left > 0;) {
    const { value } = await guarded(reader.read());
    if (!value) return;
    left -= value.length;
    if (left <= 0 && !(await guarded(reader.read())).done) abort();
    yield value;
  }
}
