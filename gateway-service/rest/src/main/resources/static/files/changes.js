// A browser refuses to open a file that has changed since it was chosen. These functions rely on that.

// A slice is slow to make, and smaller files are read in a moment.
const MIN_SPLIT_BYTES = 8 << 20;

/**
 * As a part of its own the last byte is opened, and so checked for changes, after all others were read.
 * @param {File} file
 */
export const checkedParts = file => file.size < MIN_SPLIT_BYTES ? [file] : [file.slice(0, -1), file.slice(-1)];

/**
 * After a failed upload, throws if a file is the cause.
 * @param {File[]} files
 * @param {string} verb shared or published
 * @param {AbortSignal} [signal]
 */
export async function refuseChanged(files, verb, signal) {
  for (const file of files) {
    signal?.throwIfAborted();
    await file.slice(-1).arrayBuffer().catch(cause => {
      throw new Error(`${file.name} has changed or gone since it was chosen, so nothing was ${verb}. Choose it again.`, { cause });
    });
  }
}
