// Assembles a download in the origin's private file system, so that the browser gets it only when it is complete.
import type { Bytes } from '../zone/bytes';
import { sleep } from '../zone/promises';

/** A page is not told when the browser has copied the file. */
const KEEP_MILLIS = 10 * 60_000;

/** Deletes the files that no open page uses, and returns the room for another; 0 where there is no such file system. */
export async function clearStaging() {
  try {
    const folder = await navigator.storage.getDirectory();
    for await (const name of folder.keys()) {
      await navigator.locks.request(name, { ifAvailable: true }, lock => lock && folder.removeEntry(name).catch(() => {}));
    }
    const { quota = 0, usage = 0 } = await navigator.storage.estimate();
    return 'createWritable' in FileSystemFileHandle.prototype ? quota - usage : 0;
  } catch {
    return 0;
  }
}

export function stage(blocks: AsyncIterable<Bytes>) {
  const name = crypto.randomUUID();
  return new Promise<Blob>((resolve, reject) => {
    navigator.locks.request(name, async () => {
      resolve(await write(name, blocks));
      await sleep(KEEP_MILLIS);
    }).catch(reject).finally(clearStaging);
  });
}

async function write(name: string, blocks: AsyncIterable<Bytes>) {
  const file = await (await navigator.storage.getDirectory()).getFileHandle(name, { create: true });
  const out = await file.createWritable();
  try {
    for await (const block of blocks) await out.write(block);
  } catch (error) {
    await out.abort();
    throw error;
  }
  await out.close();
  return file.getFile();
}
