import { send } from '../api.js';
import { randomId, uploadUnchanged } from '../files/changes.js';
import { tar } from '../files/tar.js';
import { askBeforeLeaving } from '../ui/leaving.js';

/**
 * Answers once the node has the files; it copies them to mirrors by itself.
 * Only the node knows whether a cancellation is in time, so the upload goes on until the node has confirmed it.
 * @param {import('../files/selection.js').Selection} selection
 * @param {Record<string, string>} parameters a name or a lifetime
 * @param {AbortSignal} signal if it is aborted and there is an answer all the same, the cancellation was too late
 * @param {(fraction: number) => void} onProgress
 * @returns {Promise<Api.Zone>}
 */
export async function share({ entries, single, title, folderName }, parameters, signal, onProgress) {
  const query = new URLSearchParams({ ...parameters, single: String(single), background: 'true' });
  const archive = tar(entries);
  const files = entries.flatMap(entry => entry.file ?? []);
  const shareId = randomId();
  const stop = new AbortController();
  /** @type {Promise<void> | undefined} */
  let cancellation;
  signal.addEventListener('abort', () => {
    cancellation = send('POST', `shares/${shareId}/cancel`).then(
      (/** @type {Api.Cancellation} */ { undone }) => undone ? stop.abort() : undefined,
      cause => stop.abort(new Error('The node has not confirmed the cancellation. If the files appear under My shares, withdraw them there.', { cause })));
  });
  const options = { signal: stop.signal, shareId, title, folderName, onProgress: (/** @type {number} */ sentBytes) => onProgress(sentBytes / archive.size) };
  return askBeforeLeaving(uploadUnchanged(`zones?${query}`, archive, files, options).finally(async () => {
    await cancellation;
    stop.signal.throwIfAborted();
  }));
}
