import { send } from '../api.js';
import { uploadUnchanged } from '../files/changes.js';
import { size } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer, useList } from '../polling.js';
import { Action } from '../ui/action.js';
import { AttachedProof } from '../ui/attached-proof.js';
import { showDialog } from '../ui/dialog.js';
import { Field } from '../ui/field.js';
import { Form } from '../ui/form.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { CapsuleActions } from './capsule-actions.js';

const STORAGE_POLL_MILLIS = 5000;

/** @param {{file: File}} fields */
async function publish({ file }) {
  await send('POST', `storage/room?bytes=${file.size}`);
  await uploadUnchanged(`capsules?${new URLSearchParams({ name: file.name, version: '1' })}`, file, [file]);
  return 'published';
}

/** @param {Api.Storage} storage */
function usage({ usedBytes, quotaBytes, freeBytes, freeFloorBytes }) {
  const maxBytes = Math.min(quotaBytes || Infinity, usedBytes + Math.max(0, freeBytes - freeFloorBytes));
  return html`
    <label id="storage" class="quiet">
      <meter max=${maxBytes} value=${usedBytes} /> ${size(usedBytes)} of ${size(maxBytes)}; ${size(freeBytes)} free on the disk that holds capsules
    </label>`;
}

/** @param {Api.Capsule} capsule */
function proofButton({ name, proof }) {
  const show = () => void showDialog(`Proof of ${name}`, html`<${AttachedProof} proof=${proof} />`);
  return proof && html`<${Action} readOnly label="Proof…" about=${name} work=${show} />`;
}

/** @param {{transfers: Api.Transfer[]}} props the newest first */
export function Capsules({ transfers }) {
  const storage = useAnswer('storage', STORAGE_POLL_MILLIS);
  /** @param {Api.Capsule} capsule */
  const row = capsule => html`
    <tr key=${capsule.capsuleId}>
      <td class="name" title=${`${capsule.name} ${capsule.version}\n${capsule.capsuleId}`}>${capsule.name}</td>
      <td>${size(capsule.length)}</td>
      <td>${capsule.holders.length}</td>
      <td class="actions"><${CapsuleActions} capsule=${capsule} transfer=${transfers.find(each => each.capsuleId === capsule.capsuleId)} />${proofButton(capsule)}</td>
    </tr>`;
  return html`
    <${Panel} title="Capsules" hint="A capsule is public, carries this node’s name and cannot be recalled.">
      <${Form} id="publish" label="Publish" work=${publish}><${Field} id="file" label="File to publish to everyone" name="file" type="file" required /><//>
      ${storage && usage(storage)}
      <${Table} id="capsules" label="Capsules" columns=${['Name', 'Size', 'Holders', '']} ...${useList('capsules')} first=${50} row=${row} />
    <//>`;
}
