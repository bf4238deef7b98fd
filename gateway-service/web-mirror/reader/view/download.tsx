import { useState } from 'preact/hooks';
import { save } from '../save/save';
import { zip } from '../save/zip';
import type { Files } from '../zone/files';
import type { Entry } from '../zone/pages';
import { explain, isCancellation } from './failure';
import { size, title } from './format';

const REDRAW_MILLIS = 250;

interface Progress { name: string; cancel(): void; bytes: number; totalBytes?: number; outcome?: { error?: unknown } }

export type Download = ReturnType<typeof useDownload>;

/** One download at a time, which goes on while the visitor looks at other files. */
export function useDownload() {
  const [shown, show] = useState<Progress | undefined>(undefined);

  async function start(files: Files, entry: Entry) {
    const run = new AbortController();
    const isFolder = entry.kind === 'folder';
    const progress: Progress = { name: title(entry.path) + (isFolder ? '.zip' : ''), cancel: () => run.abort(), bytes: 0 };
    const redraw = setInterval(() => show({ ...progress }), REDRAW_MILLIS);
    show(progress);
    keepOpen(run.signal);
    try {
      const content = isFolder
        ? await zip(files, entry, title(entry.path), run.signal)
        : { size: entry.size, parts: files.read(entry.start, entry.size, run.signal) };
      progress.totalBytes = content.size;
      await save(progress.name, content, run.signal, bytes => { progress.bytes = bytes; });
      show({ ...progress, outcome: {} });
    } catch (error) {
      show({ ...progress, outcome: { error } });
    } finally {
      clearInterval(redraw);
      run.abort();
    }
  }

  return { progress: shown, running: shown !== undefined && !shown.outcome, start, dismiss: () => show(undefined) };
}

/** The page does the decrypting, and a phone suspends it when the screen goes off. */
function keepOpen(signal: AbortSignal) {
  addEventListener('beforeunload', event => event.preventDefault(), { signal });
  navigator.wakeLock?.request('screen').then(lock => signal.aborted ? lock.release() : signal.addEventListener('abort', () => lock.release()), () => {});
}

export function DownloadBar({ download: { progress, dismiss } }: { download: Download }) {
  if (!progress) return null;
  const { name, bytes, totalBytes, outcome, cancel } = progress;
  return (
    <section id="download" class={outcome?.error && !isCancellation(outcome.error) ? 'card bad' : 'card'} aria-label="Download">
      <div>
        <b><bdi>{name}</bdi></b>
        <p role="status">{outcome ? verdict(outcome.error) : 'Saving. Keep this page open.'}</p>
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

function verdict(error: unknown) {
  if (!error) return 'Complete and verified. See your browser’s downloads.';
  return isCancellation(error) ? 'Cancelled.' : `Not saved. ${explain(error).join('. ')}`;
}
