import { send } from '../api.js';
import { brief, date, size } from '../format.js';
import { html } from '../libraries.js';
import { useList } from '../polling.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { Item } from '../ui/item.js';
import { List } from '../ui/list.js';
import { Panel } from '../ui/panel.js';
import { grantTitle } from './grants.js';

/** @param {{grants?: Api.Grant[]}} props */
export function StoredZones({ grants = [] }) {
  /** @param {Api.MirroredZone} zone */
  function row({ zoneId, grantId, state, bytes, missingBytes, expiresAtMillis, failure }) {
    const grant = grants.find(each => each.grantId === grantId);
    const detail = state === 'complete'
      ? html`<p class="state good">Stored until ${date(expiresAtMillis)}</p>`
      : html`<p class="state warn">${size(missingBytes)} still to come. ${failure}</p>`;
    return html`
      <${Item} key=${zoneId} icon="folder" title="Share ${brief(zoneId)}" detail=${detail}
        aside=${size(bytes) + (grant ? ` for ${grantTitle(grant)}` : '')}>
        <${ConfirmedAction} label="Deny" about="share ${brief(zoneId)}" work=${() => send('POST', 'denied', { entries: [zoneId] })}
          consequence="Your node deletes its copy (${size(bytes)}), which may be the only one, and any key that it keeps for the owner’s recovery. It refuses to store or read this share from now on." />
      <//>`;
  }
  return html`
    <${Panel} id="stored" title="What I store for others">
      <${List} ...${useList('mirror/zones')} row=${row} empty="Nothing. Your node stores other people’s shares only in space that you offer." />
    <//>`;
}
