import { apiUrl, send } from '../api.js';
import { brief } from '../format.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { showRunnable } from './run-dialogs.js';

/** @type {Record<string, string>} */
const WAITING = { slot: ' waiting for other fetches', holder: ' looking for a holder', room: ' waiting for room' };

/** @param {{capsule: Api.Capsule, transfer?: Api.Transfer}} props */
export function CapsuleActions({ capsule, transfer }) {
  const { capsuleId, name, held, pinnedByOperator: pinned } = capsule;
  const path = `capsules/${capsuleId}`;
  if (held) {
    return html`
      <a href=${apiUrl(`${path}/content`)} download=${name}>open</a>
      ${/\.(wasm|zip)$/.test(name) && html`<${Action} label="Run…" about=${name} work=${() => showRunnable(capsule)} />`}
      <${Action} label=${pinned ? 'Unpin' : 'Pin'} about=${name} work=${() => send(pinned ? 'DELETE' : 'PUT', `${path}/pin`)} />
      <${ConfirmedAction} label="Remove" about=${name} work=${() => send('DELETE', path)}
        consequence="This node deletes its copy of version ${capsule.version} (${brief(capsuleId)}). Other nodes keep theirs." />`;
  }
  if (transfer?.state === 'running') {
    return html`
      <progress aria-label="Fetching ${name}" max=${Math.max(1, transfer.totalBytes)} value=${transfer.doneBytes} />
      ${transfer.waitingFor && WAITING[transfer.waitingFor]}`;
  }
  return html`
    <${Action} key="fetch" label="Fetch" about=${name} work=${() => send('POST', `${path}/fetch?unlisted=true`)} />
    ${transfer?.state === 'failed' && html`<p class="quiet">${transfer.failure}</p>`}`;
}
