// A file may change after it was chosen. Chromium then refuses to open it. Firefox sends its new content under the old length,
// which the node notices by a marker at the end of the body.

import { ApiError, upload } from '../api.js';

// A slice is slow to make, and smaller files are read in a moment.
const MIN_REOPENED_BYTES = 8 << 20;
const MARKER_BYTES = 16;
const STALL_MILLIS = 5000;

export const randomId = () => Array.from(crypto.getRandomValues(new Uint8Array(MARKER_BYTES)), byte => byte.toString(16).padStart(2, '0')).join('');

/** @param {File} file */
async function hasItsLength(file) {
  const part = file.size < MIN_REOPENED_BYTES ? file : file.slice(-1);
  const reader = part.stream().getReader();
  let bytes = 0;
  while (bytes <= part.size) {
    const { value } = await reader.read();
    if (!value) break;
    bytes += value.length;
  }
  await reader.cancel();
  return bytes === part.size;
}

/**
 * Names a file whose change a script can see.
 * @param {File[]} files
 * @param {AbortSignal} [signal]
 */
async function refuseChanged(files, signal) {
  for (const file of files) {
    signal?.throwIfAborted();
    if (!await hasItsLength(file).catch(() => false)) {
      throw new Error(`${file.name} has changed or been removed since it was chosen, so the upload was discarded. Choose it again.`);
    }
  }
}

/**
 * @param {string} path
 * @param {Blob} content holds the files whole: Firefox would hide that a sliced one has grown
 * @param {File[]} files
 * @param {Parameters<typeof upload>[2]} options
 */
export async function uploadUnchanged(path, content, files, options = {}) {
  const marker = randomId();
  // These make Chromium check each large file again after it was read.
  const lastBytes = files.filter(file => file.size >= MIN_REOPENED_BYTES).map(file => file.slice(-1));
  const body = new Blob([content, ...lastBytes, marker]);
  // Firefox does not open empty files, and waits for ever for one that is gone.
  await refuseChanged(files.filter(file => file.size === 0), options.signal);
  const ended = new AbortController();
  const signal = AbortSignal.any([ended.signal, ...options.signal ? [options.signal] : []]);
  let stall = 0;
  const checkLater = () => {
    const own = stall = window.setTimeout(() => refuseChanged(files, signal).catch(error => stall === own && ended.abort(error)), STALL_MILLIS);
  };
  checkLater();

  /** @param {number} sentBytes */
  function onProgress(sentBytes) {
    clearTimeout(stall);
    stall = 0;
    if (sentBytes < body.size) checkLater();
    options.onProgress?.(sentBytes);
  }

  try {
    return await upload(path, body, { ...options, signal, onProgress, endMarker: `${content.size} ${body.size} ${marker}` });
  } catch (error) {
    if (!(error instanceof ApiError)) await refuseChanged(files, signal);
    throw error;
  } finally {
    clearTimeout(stall);
    ended.abort();
  }
}
