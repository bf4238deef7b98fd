import { useState } from 'preact/hooks';
import { isEmbedded } from '../save/device';
import { type Delivery, save } from '../save/save';
import { zip } from '../save/zip';
import type { Entry } from '../zone/pages';
import { isPhone, OPEN_IN_BROWSER, WHERE_SAVED } from './advice';
import { explain, isCancellation } from './failure';
import { size } from './format';
import type { Visit } from './visit';

const REDRAW_MILLIS = 250;

interface Outcome { delivery?: Delivery; error?: unknown }
interface Progress { name: string; cancel(): void; bytes: number; totalBytes?: number; outcome?: Outcome }

export type Download = ReturnType<typeof useDownload>;

/** One download at a time, which goes on while the visitor looks at other files. */
export function useDownload() {
  const [shown, show] = useState<Progress | undefined>(undefined);
  const [postponed, postpone] = useState<{ proceed(): void } | undefined>(undefined);

  /** In another app's browser, the visitor gets advice before any traffic is spent. A few of those browsers can save. */
  const start = (visit: Visit, entry: Entry) => isEmbedded ? postpone({ proceed: () => transfer(visit, entry) }) : transfer(visit, entry);

  function dismiss() {
    postpone(undefined);
    show(undefined);
  }

  async function transfer({ files, titleOf, signedAtMillis }: Visit, entry: Entry) {
    postpone(undefined);
    const run = new AbortController();
    const isFolder = entry.kind === 'folder';
    const progress: Progress = { name: titleOf(entry.path) + (isFolder ? '.zip' : ''), cancel: () => run.abort(), bytes: 0 };
    const redraw = setInterval(() => show({ ...progress }), REDRAW_MILLIS);
    show(progress);
    keepOpen(run.signal);
    try {
      const content = isFolder
        ? await zip(files, entry, titleOf(entry.path), signedAtMillis, run.signal)
        : { size: entry.size, parts: files.read(entry.start, entry.size, run.signal) };
      progress.totalBytes = content.size;
      const delivery = await save(progress.name, content, run.signal, bytes => { progress.bytes = bytes; });
      show({ ...progress, outcome: { delivery } });
    } catch (error) {
      show({ ...progress, outcome: { error } });
    } finally {
      clearInterval(redraw);
      run.abort();
    }
  }

  return { progress: shown, running: shown !== undefined && !shown.outcome, postponed, start, dismiss };
}

/** The page does the decrypting, and a phone suspends it when the screen goes off. */
function keepOpen(signal: AbortSignal) {
  addEventListener('beforeunload', event => event.preventDefault(), { signal });
  const stayAwake = () => document.hidden || navigator.wakeLock?.request('screen')
    .then(lock => signal.aborted ? lock.release() : signal.addEventListener('abort', () => lock.release()), () => {});
  // The browser releases the lock whenever the page is hidden.
  document.addEventListener('visibilitychange', stayAwake, { signal });
  stayAwake();
}

function EmbeddedAdvice({ proceed, dismiss }: { proceed(): void; dismiss(): void }) {
  const [copied, setCopied] = useState<boolean>();
  const copy = async () => navigator.clipboard.writeText(location.href);
  return (
    <section id="download" class="card advice" aria-label="Download">
      <p role="alert"><b>This app’s built-in browser probably cannot save files.</b> {OPEN_IN_BROWSER}</p>
      {copied === false && <p role="status">The app does not let this page copy. Press and hold the link to copy it: <code>{location.href}</code></p>}
      <div class="steps">
        <button ref={focus} class="primary" onClick={() => copy().then(() => setCopied(true), () => setCopied(false))}>{copied ? 'Copied' : 'Copy link'}</button>
        <button onClick={proceed}>Try anyway</button>
        <button onClick={dismiss}>Close</button>
      </div>
    </section>
  );
}

export function DownloadBar({ download: { progress, postponed, dismiss } }: { download: Download }) {
  if (postponed) return <EmbeddedAdvice proceed={postponed.proceed} dismiss={dismiss} />;
  if (!progress) return null;
  const { name, bytes, totalBytes, outcome, cancel } = progress;
  return (
    <section id="download" class={outcome?.error && !isCancellation(outcome.error) ? 'card bad' : 'card'} aria-label="Download">
      <div>
        <b><bdi>{name}</bdi></b>
        <p role="status">{outcome ? verdict(outcome) : 'Keep this page open until the download has finished.'}</p>
        {!outcome && <>
          <progress aria-label="Progress" max={totalBytes || 1} value={bytes} />
          <p class="quiet">{totalBytes === undefined ? 'Listing the files…' : `${size(bytes)} of ${size(totalBytes)}`}</p>
        </>}
      </div>
      <button ref={focus} onClick={outcome ? dismiss : cancel}>{outcome ? 'Close' : 'Cancel'}</button>
    </section>
  );
}

const focus = (button: HTMLElement | null) => queueMicrotask(() => button?.focus());

function verdict({ delivery, error }: Outcome) {
  if (!delivery) return isCancellation(error) ? 'The download was cancelled.' : `The file was not saved. ${explain(error).join('. ')}`;
  if (delivery === 'streamed') return `The download is complete and verified. ${WHERE_SAVED}`;
  if (isEmbedded) return `This app may not have saved the file. ${OPEN_IN_BROWSER}`;
  // Some apps' browsers cannot be told from the real one.
  return `The file was verified and passed to your browser. ${WHERE_SAVED}${isPhone ? ' If it is not there, open the link in your usual browser.' : ''}`;
}
