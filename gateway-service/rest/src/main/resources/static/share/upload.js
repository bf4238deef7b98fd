import { ApiError, upload } from '../api.js';
import { refuseChanged } from '../files/changes.js';
import { tar } from '../files/tar.js';

/** @param {Event} event */
const askBeforeLeaving = event => event.preventDefault();

/**
 * Answers once the node has the files; it copies them to mirrors by itself.
 * @param {import('../files/selection.js').Selection} selection
 * @param {Record<string, string>} parameters a name or a lifetime
 * @param {AbortSignal} signal
 * @param {(fraction: number) => void} onProgress
 * @returns {Promise<Api.Zone>}
 */
export async function share({ entries, single, title }, parameters, signal, onProgress) {
  const query = new URLSearchParams({ ...parameters, single: String(single), background: 'true' });
  addEventListener('beforeunload', askBeforeLeaving);
  try {
    const archive = tar(entries);
    return await upload(`zones?${query}`, archive, { signal, title, onProgress: sentBytes => onProgress(sentBytes / archive.size) });
  } catch (error) {
    if (!(error instanceof ApiError)) await refuseChanged(entries.flatMap(entry => entry.file ?? []), 'shared', signal);
    throw error;
  } finally {
    removeEventListener('beforeunload', askBeforeLeaving);
  }
}
