import { send } from '../api.js';
import { brief, plural, size } from '../format.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { withControls } from '../ui/controls.js';
import { showDialog } from '../ui/dialog.js';
import { Field } from '../ui/field.js';
import { Form } from '../ui/form.js';
import { Item } from '../ui/item.js';
import { List } from '../ui/list.js';
import { Panel } from '../ui/panel.js';
import { SecretText } from '../ui/secret-text.js';

const GIGABYTE = 1e9;

/** @param {Api.Grant} grant */
export const grantTitle = ({ kind, note, grantId }) =>
  kind === 'open' ? 'Strangers' : note || `${kind === 'seed' ? 'Seed' : 'Ticket'} ${brief(grantId)}`;

/** @param {Record<string, string>} fields */
async function makeTicket({ note, gigabytes, address, traffic }) {
  const quotaBytes = Math.round(Number(gigabytes) * GIGABYTE);
  const webBytes = String(Math.round(Number(traffic) * GIGABYTE));
  const made = await send('POST', `mirror/tickets?${new URLSearchParams({ quotaBytes: String(quotaBytes), note, address, webBytes })}`);
  showDialog(`A ticket for ${note || 'a friend'}`, html`
    ${made.warning && html`<p class="state warn">${withControls(made.warning)}</p>`}
    <p>It is shown only once. Whoever has it can store ${size(quotaBytes)} here, by pasting it under Mirrors on their own page.</p>
    <${SecretText} text=${made.ticket} noun="ticket" />
    ${made.address && html`<p class="quiet">The ticket and the links made with it point to ${made.address}. Your firewall must allow that TCP port.</p>`}`);
}

/** @param {Api.Grant} grant */
function row(grant) {
  const { grantId, suspended, quotaBytes, usedBytes, zones, webBytes, webSentBytes } = grant;
  const title = grantTitle(grant);
  const revoked = quotaBytes === 0;
  const traffic = webBytes ? `; browsers have downloaded ${size(webSentBytes)} of ${size(webBytes)} this month` : '';
  return html`
    <${Item} key=${grantId} icon="mirror" title=${title} aside=${plural(zones, 'share')}
      detail=${revoked ? `Revoked; ${size(usedBytes)} still stored` : `${suspended ? 'Suspended after a restore; ' : ''}${size(usedBytes)} of ${size(quotaBytes)}${traffic}`}>
      ${suspended && html`<${Action} label="Confirm" about="the space for ${title}" work=${() => send('PUT', `mirror/grants/${grantId}?quotaBytes=${quotaBytes}`)} />`}
      <${ConfirmedAction} label=${revoked ? 'Delete' : 'Revoke'} about="the ${revoked ? 'copies' : 'space'} for ${title}"
        work=${() => send('DELETE', `mirror/grants/${grantId}?purge=${revoked}`)}
        consequence=${revoked
          ? `Your node deletes ${plural(zones, 'share')} (${size(usedBytes)}), and the keys that it keeps for their recovery. Links without another copy stop working, and an owner who has lost her machine cannot get them back.`
          : 'No new shares or updates will be accepted. Shares that are already stored stay until they expire.'} />
    <//>`;
}

/** @param {{grants?: Api.Grant[]}} props */
export const Grants = ({ grants }) => html`
  <${Panel} id="grants" title="Be a friend’s mirror" hint="You cannot read what you store, which may be a legal risk where you live.">
    <${Form} label="Create ticket" work=${makeTicket}>
      <${Field} label="For whom (optional)" name="note" maxlength="200" />
      <${Field} label="Public address (optional)" name="address" placeholder="host or host:port" maxlength="200" />
      <${Field} label="Space in GB" name="gigabytes" type="number" min="0.001" max="1000000" step="any" defaultValue="5" short required />
      <${Field} label="Monthly GB for browsers (optional)" name="traffic" type="number" min="0" max="1000000" step="any" />
    <//>
    <${List} items=${grants} row=${row} empty="You offer no space. A ticket gives a friend some of your disk." />
  <//>`;
