// Makes the calls of a publish in the order of docs/spec/releases.md.

import { send } from '../api.js';
import { uploadUnchanged } from '../files/changes.js';
import { zip, zipLength } from '../files/zip.js';
import { count, plural } from '../format.js';

/** @import { Selection } from '../files/selection.js' */
/** @import { Work } from './dialog-form.js' */
/** @typedef {{label: string, version: string, name: string, options: object, isPublic: boolean, closed?: boolean, retry?: string, approvals?: string[]}} Release */

const FOLDER_ENDING = '.folder.zip';
const NOT_MOVED = 'The label has not moved.';

/**
 * Says what a cancellation leaves behind once the node has the whole upload.
 * @param {Release} release
 */
const afterUpload = ({ isPublic, closed }) => isPublic || closed
  ? `${NOT_MOVED} The upload was complete, so other nodes may be able to read it as a capsule. The command mesh capsule withdraw ends that.`
  : NOT_MOVED;

/**
 * A folder takes the name of the label's previous folder, so that followers can reuse its content even without a patch.
 * @param {Selection} selection
 * @param {Release} release
 * @param {string} [previous]
 */
export function capsuleName({ single, title, folderName }, { name, label }, previous) {
  if (single) return name || title;
  if (name) return name.endsWith(FOLDER_ENDING) ? name : name + FOLDER_ENDING;
  return previous?.endsWith(FOLDER_ENDING) ? previous : (folderName || label.split('.')[1]) + FOLDER_ENDING;
}

/**
 * @param {Selection} selection
 * @param {number} totalBytes
 * @param {Work} work
 */
function pack({ entries }, totalBytes, { signal, onStep }) {
  let doneBytes = 0;
  return zip(entries, bytes => {
    signal.throwIfAborted();
    onStep({ label: 'Packing', doneBytes: doneBytes += bytes, totalBytes });
  });
}

/**
 * Returns the parameters of the upload. Approvals decide its name, version and coding.
 * @param {Selection} selection
 * @param {Release} release
 * @param {number} bytes
 * @param {AbortSignal} signal
 * @returns {Promise<Record<string, string>>}
 */
async function begin(selection, release, bytes, signal) {
  const { label, version, approvals, isPublic } = release;
  const visibility = /** @type {Record<string, string>} */ (isPublic ? { public: 'true' } : {});
  const { ticket, capsuleName: previous, needsApprovals } = await send('POST', `rollouts/${label}/begin`, undefined, signal);
  if (!approvals) {
    if (needsApprovals) throw new Error(`Releases of ${label} need approvals. Make a request with mesh approval request, have the maintainers sign it, and attach their files.`);
    return { ticket, capsuleName: capsuleName(selection, release, previous), version, ...visibility };
  }
  const approved = await send('POST', `rollouts/${label}/approvals${isPublic ? '?public=true' : ''}`, { approvals }, signal);
  if (approved.bytes !== bytes) {
    throw new Error(`The maintainers approved ${plural(approved.bytes, 'byte')}, but this release has ${count(bytes)}. Choose exactly the files that they approved.`);
  }
  return { ticket, capsuleName: approved.capsuleName, version: approved.version, dataShards: approved.dataShards, ...visibility };
}

/**
 * A public capsule cannot be recalled, so the node checks what it can before the upload.
 * @param {Selection} selection
 * @param {Release} release
 * @param {Work} work
 * @returns {Promise<string>} the capsule's id
 */
async function uploadRelease(selection, release, work) {
  const { signal, onStep } = work;
  const path = `rollouts/${release.label}`;
  const files = selection.entries.flatMap(entry => entry.file ?? []);
  if (files.length === 0) throw new Error('There are no files to publish. Choose other files.');
  const bytes = selection.single ? files[0].size : zipLength(selection.entries);
  onStep({ label: 'Checking…' });
  const parameters = await begin(selection, release, bytes, signal);
  await send('POST', `${path}/check`, { ...release.options, ticket: parameters.ticket, bytes, files: selection.single ? null : files.length }, signal);
  const content = selection.single ? files[0] : await pack(selection, bytes, work);
  const query = new URLSearchParams(parameters);
  const onProgress = (/** @type {number} */ sent) =>
    onStep({ label: 'Uploading', doneBytes: Math.min(sent, bytes), totalBytes: bytes, ifCancelled: sent < bytes ? NOT_MOVED : afterUpload(release) });
  return (await uploadUnchanged(`${path}/capsules?${query}`, content, files, { signal, onProgress })).capsule.capsuleId;
}

/**
 * @param {Selection} selection
 * @param {Release} release
 * @param {Work} work
 * @returns {Promise<Api.LabelMove>}
 */
export async function publish(selection, release, work) {
  const path = `rollouts/${release.label}`;
  const body = { ...release.options, retry: release.retry, approvals: release.approvals, capsuleId: await uploadRelease(selection, release, work) };
  const ifCancelled = afterUpload(release);
  work.onStep({ label: 'Making the update smaller', ifCancelled });
  let patches;
  do {
    patches = await send('POST', `${path}/patches`, body, work.signal);
    const { queued, doneBytes, totalBytes } = patches;
    work.onStep(queued ? { label: 'Waiting for another release…', ifCancelled } : { label: 'Making the update smaller', doneBytes, totalBytes, ifCancelled });
  } while (!patches.finished);
  work.commit('Moving the label…');
  const move = await send('POST', `${path}/releases`, { ...body, noPatches: Boolean(patches.problem) });
  return { ...move, patchProblem: patches.problem ?? move.patchProblem };
}
