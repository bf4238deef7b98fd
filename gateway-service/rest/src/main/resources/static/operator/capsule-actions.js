import { apiUrl, get, isAdmin, list, send } from '../api.js';
import { brief, joined, plural } from '../format.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { showRunnable } from './run-dialogs.js';

/** @type {Record<string, string>} */
const WAITING = { slot: ' waiting for other fetches', holder: ' looking for a holder', room: ' waiting for room' };

/**
 * An offer is only a claim, and it outlives a node that has left, so the question promises no other copy.
 * @param {Api.Capsule} capsule
 * @param {string} self is this node's address
 * @param {Api.ReleaseHistory[]} histories
 */
export function removalConsequence({ capsuleId, version, holders, withdrawn }, self, histories) {
  const others = withdrawn ? 0 : holders.filter(holder => holder !== self).length;
  const labels = histories.filter(({ revisions }) => revisions.some(each => each.capsuleId === capsuleId)).map(each => each.name);
  return [
    `This node deletes its copy of version ${version} (${brief(capsuleId)}).`,
    others === 0
      ? 'No other node is known to offer it, so this may be the only copy. You could then never get it back.'
      : `${plural(others, 'other node has', 'other nodes have')} offered it. You can fetch it again only while such a node is online and keeps its copy.`,
    labels.length > 0 && `It is a release of ${joined(labels)}. Without a copy, your servers cannot go back to it.`,
  ];
}

/** @returns {Promise<Api.ReleaseHistory[]>} */
const allHistories = async () => Promise.all((await list('rollouts')).items.map(({ name }) => get(`rollouts/${name}/history`)));

/** @param {{capsule: Api.Capsule, self: string, transfer?: Api.Transfer}} props */
export function CapsuleActions({ capsule, self, transfer }) {
  const { capsuleId, name, held, pinnedByOperator: pinned } = capsule;
  const path = `capsules/${capsuleId}`;
  if (held) {
    return html`
      ${(isAdmin() || capsule.visibility !== 'private') && html`<a href=${apiUrl(`${path}/content`)} download=${name}>open</a>`}
      ${/\.(wasm|zip)$/.test(name) && html`<${Action} label="Run…" about=${name} work=${() => showRunnable(capsule)} />`}
      <${Action} label=${pinned ? 'Unpin' : 'Pin'} about=${name} work=${() => send(pinned ? 'DELETE' : 'PUT', `${path}/pin`)} />
      <${ConfirmedAction} label="Remove" about=${name} work=${() => send('DELETE', path)}
        consequence=${async () => removalConsequence(await get(path), self, await allHistories())} />`;
  }
  if (transfer?.state === 'running') {
    return html`
      <progress aria-label="Fetching ${name}" max=${Math.max(1, transfer.totalBytes)} value=${transfer.doneBytes} />
      ${transfer.waitingFor === 'path' ? ` ${transfer.anonymity}` : transfer.waitingFor && WAITING[transfer.waitingFor]}
      <${Action} key="cancel" label="Cancel" about="the fetch of ${name}" work=${() => send('DELETE', `${path}/fetch`)} />`;
  }
  return html`
    <${Action} key="fetch" label="Fetch" about=${name} work=${() => send('POST', `${path}/fetch?unlisted=true`)} />
    ${transfer?.state === 'failed' && html`<p class="quiet">${transfer.failure}</p>`}`;
}
