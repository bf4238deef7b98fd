// A file may change after it was chosen. Chromium then refuses to open it. Firefox sends its new content under the old length,
// which the node notices by a marker at the end of the body.

import { ApiError, upload } from '../api.js';

// A slice is slow to make, and smaller files are read in a moment.
const MIN_REOPENED_BYTES = 8 << 20;
const MARKER_BYTES = 16;

/**
 * After a failed upload, throws if a file is the cause.
 * @param {File[]} files
 * @param {AbortSignal} [signal]
 */
async function refuseChanged(files, signal) {
  for (const file of files) {
    signal?.throwIfAborted();
    await file.slice(-1).arrayBuffer().catch(cause => {
      throw new Error(`${file.name} has changed or gone since it was chosen, so the upload was discarded. Choose it again.`, { cause });
    });
  }
}

/**
 * @param {string} path
 * @param {Blob} content holds the files whole: Firefox would hide that a sliced one has grown
 * @param {File[]} files
 * @param {Parameters<typeof upload>[2]} options
 */
export async function uploadUnchanged(path, content, files, options = {}) {
  const marker = Array.from(crypto.getRandomValues(new Uint8Array(MARKER_BYTES)), byte => byte.toString(16).padStart(2, '0')).join('');
  // These make Chromium check each large file again after it was read.
  const lastBytes = files.filter(file => file.size >= MIN_REOPENED_BYTES).map(file => file.slice(-1));
  const body = new Blob([content, ...lastBytes, marker]);
  try {
    return await upload(path, body, { ...options, endMarker: `${content.size} ${body.size} ${marker}` });
  } catch (error) {
    if (!(error instanceof ApiError)) await refuseChanged(files, options.signal);
    throw error;
  }
}
