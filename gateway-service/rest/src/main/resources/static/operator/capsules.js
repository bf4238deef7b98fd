import { list, send } from '../api.js';
import { uploadUnchanged } from '../files/changes.js';
import { brief, count, date, size } from '../format.js';
import { html, useState } from '../libraries.js';
import { useAnswer, useList, usePoll } from '../polling.js';
import { capsuleReaders } from '../readers.js';
import { Action } from '../ui/action.js';
import { AttachedProof } from '../ui/attached-proof.js';
import { showDialog } from '../ui/dialog.js';
import { Field } from '../ui/field.js';
import { Form } from '../ui/form.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { CapsuleActions } from './capsule-actions.js';

const STORAGE_POLL_MILLIS = 5000;
const SEARCHED_CAPSULES = 2000;
const NEWEST_FIRST = 'order=newest';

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

/**
 * The node finds only whole names, so the page itself searches the newest capsules for a part of a name or an id.
 * @param {string} text
 * @param {string} filters
 */
async function search(text, filters) {
  if (!text) return undefined;
  const [named, newest] = await Promise.all([
    list('capsules', SEARCHED_CAPSULES, `${filters}&${new URLSearchParams({ name: text })}`).catch(() => ({ items: [] })),
    list('capsules', SEARCHED_CAPSULES, filters),
  ]);
  const part = text.toLowerCase();
  const similar = newest.items.filter(({ name, capsuleId }) => name !== text && (name.toLowerCase().includes(part) || capsuleId.startsWith(part)));
  return { items: [...named.items, ...similar], partial: newest.items.length < newest.total };
}

/** @param {{self: string, onChange: (choice: {filters: string, text: string}) => void}} props */
function Filters({ self, onChange }) {
  /** @param {Event & {currentTarget: HTMLFormElement}} event */
  function apply(event) {
    event.preventDefault();
    const { name, which } = Object.fromEntries(new FormData(event.currentTarget));
    const filters = new URLSearchParams(String(which));
    filters.set('order', 'newest');
    onChange({ filters: filters.toString(), text: String(name).trim() });
  }
  return html`
    <form id="capsule-filters" class="fields" role="search" onInput=${apply} onSubmit=${apply}>
      <${Field} label="Show" name="which" tag="select">
        <option value="">All capsules, the newest first</option>
        <option value="held=true">Held by this node</option>
        <option value=${`publisher=${self}`}>Published by this node</option>
      <//>
      <${Field} label="Name or id" name="name" type="search" />
    </form>`;
}

/** @param {{status: Api.Status, transfers: Api.Transfer[]}} props the newest transfer comes first */
export function Capsules({ status, transfers }) {
  const [{ filters, text }, setFilters] = useState({ filters: NEWEST_FIRST, text: '' });
  const all = useList('capsules', filters);
  const found = usePoll(() => search(text, filters), `${filters} ${text}`, STORAGE_POLL_MILLIS);
  const capsules = found ? { items: found.items } : all;
  const storage = useAnswer('storage', STORAGE_POLL_MILLIS);
  /** @param {Api.Capsule} capsule */
  const row = capsule => html`
    <tr key=${capsule.capsuleId}>
      <td class="name">
        <bdi>${capsule.name}</bdi> <bdi class="title">${capsule.version}</bdi>
        <p class="quiet"><code title=${capsule.capsuleId}>${brief(capsule.capsuleId)}</code> <span>${capsule.withdrawn ? 'withdrawn' : capsule.visibility}, known since ${date(capsule.storedAtMillis)}</span></p>
        <p class="quiet" title=${capsule.publisher}>published by ${capsule.publisher === status.onionAddress ? 'this node' : brief(capsule.publisher)}</p>
      </td>
      <td>${size(capsule.length)}</td>
      <td>${capsule.holders.length}</td>
      <td class="actions"><${CapsuleActions} capsule=${capsule} self=${status.onionAddress} transfer=${transfers.find(each => each.capsuleId === capsule.capsuleId)} />${proofButton(capsule)}</td>
    </tr>`;
  return html`
    <${Panel} title="Capsules" hint=${capsuleReaders(status)}>
      <${Form} id="publish" label="Publish" work=${publish}><${Field} id="file" label="File to publish without a label" name="file" type="file" required /><//>
      ${storage && usage(storage)}
      <${Filters} self=${status.onionAddress} onChange=${setFilters} />
      <${Table} id="capsules" label="Capsules" columns=${['Name and version', 'Size', 'Holders', '']} ...${capsules} empty=${filters === NEWEST_FIRST && !text ? undefined : 'No capsule matches these filters.'} row=${row} />
      ${found?.partial && html`<p class="quiet">Beyond the newest ${count(SEARCHED_CAPSULES)} capsules, only the exact name is found.</p>`}
    <//>`;
}
