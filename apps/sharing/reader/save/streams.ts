// Gives decrypted content a URL, by way of worker.ts. The URL is random, so it tells the server nothing if it ever gets there.
import type { Bytes } from '../zone/bytes';
import { sleep } from '../zone/promises';
import { Refusal } from '../zone/refusal';

const START_MILLIS = 10_000;
const KEEP_ALIVE_MILLIS = 5_000;
/** Counted in ticks, since a suspended device is silent too. */
const MAX_SILENT_TICKS = 6;

export interface Stream {
  status: number;
  headers: Record<string, string>;
  /** They are transferred to the worker. */
  blocks: AsyncIterator<Bytes>;
  /** The first call counts. Without an error, the browser has taken all blocks. */
  ended(error?: unknown): void;
}

let started: Promise<boolean> | undefined;

/** Whether this browser runs the worker. */
export function startWorker() {
  started ??= Promise.race([register().then(() => true, () => false), sleep(START_MILLIS).then(() => false)]);
  return started;
}

async function register() {
  const workers = navigator.serviceWorker;
  await workers.register('worker.js');
  const { active } = await workers.ready;
  if (workers.controller) return;
  active?.postMessage('claim');
  await new Promise(resolve => workers.addEventListener('controllerchange', resolve, { once: true }));
}

/** Answers requests for the returned URL until the signal aborts. */
export function offer(open: (range: string | null) => Stream, signal: AbortSignal) {
  signal.throwIfAborted();
  const workers = navigator.serviceWorker;
  const url = new URL(`stream/${crypto.randomUUID()}`, location.href).href;
  const keepAlive = setInterval(() => workers.controller?.postMessage('alive'), KEEP_ALIVE_MILLIS);
  signal.addEventListener('abort', () => clearInterval(keepAlive));
  workers.addEventListener('message', ({ data, ports }) => data.url === url && send(open(data.range), ports[0], signal), { signal });
  return url;
}

function send({ status, headers, blocks, ended }: Stream, port: MessagePort, signal: AbortSignal) {
  const cancel = () => end(new DOMException('cancelled', 'AbortError'));
  let silentTicks = 0;
  const watch = setInterval(() => ++silentTicks > MAX_SILENT_TICKS && end(new Refusal('interrupted')), KEEP_ALIVE_MILLIS);
  function end(error?: unknown) {
    clearInterval(watch);
    signal.removeEventListener('abort', cancel);
    port.onmessage = null;
    port.postMessage(error ? 'error' : 'end');
    ended(error);
  }
  signal.addEventListener('abort', cancel);
  port.onmessage = ({ data }) => {
    silentTicks = 0;
    if (data === 'pull') blocks.next().then(({ done, value }) => done ? end() : port.postMessage(value, [value.buffer]), end);
    if (data === 'stop') cancel();
  };
  port.postMessage({ status, headers: { ...headers, 'X-Content-Type-Options': 'nosniff', 'Content-Security-Policy': "default-src 'none'" } });
}
