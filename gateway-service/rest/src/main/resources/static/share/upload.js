import { uploadUnchanged } from '../files/changes.js';
import { tar } from '../files/tar.js';
import { askBeforeLeaving } from '../ui/leaving.js';

/**
 * Answers once the node has the files; it copies them to mirrors by itself.
 * @param {import('../files/selection.js').Selection} selection
 * @param {Record<string, string>} parameters a name or a lifetime
 * @param {AbortSignal} signal
 * @param {(fraction: number) => void} onProgress
 * @returns {Promise<Api.Zone>}
 */
export async function share({ entries, single, title, folderName }, parameters, signal, onProgress) {
  const query = new URLSearchParams({ ...parameters, single: String(single), background: 'true' });
  const archive = tar(entries);
  const files = entries.flatMap(entry => entry.file ?? []);
  return askBeforeLeaving(uploadUnchanged(`zones?${query}`, archive, files, { signal, title, folderName, onProgress: sentBytes => onProgress(sentBytes / archive.size) }));
}
