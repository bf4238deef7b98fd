// Uploads a file as a capsule.

import { api } from './page.js';

/**
 * A browser refuses to open a file that has changed since it was chosen.
 * @param {File} file
 */
async function refuseChanged(file) {
  try {
    await file.slice(-1).arrayBuffer();
  } catch {
    throw new Error(`${file.name} has changed or gone since it was chosen, so nothing was published. Choose it again.`);
  }
}

/** @param {File} file */
export async function publish(file) {
  await api(`storage/room?bytes=${file.size}`, { method: 'POST' });
  // As a part of its own the last byte is opened, and so checked for changes, after all others were read.
  const body = new Blob([file.slice(0, -1), file.slice(-1)]);
  try {
    await api(`capsules?${new URLSearchParams({ name: file.name, version: '1' })}`,
      { method: 'POST', body, headers: { 'Content-Type': 'application/octet-stream' } });
  } catch (error) {
    await refuseChanged(file);
    throw error;
  }
}
