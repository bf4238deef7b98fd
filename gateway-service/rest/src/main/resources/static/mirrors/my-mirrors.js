import { send } from '../api.js';
import { brief, size } from '../format.js';
import { html } from '../libraries.js';
import { useList } from '../polling.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { Form } from '../ui/form.js';
import { Item } from '../ui/item.js';
import { List } from '../ui/list.js';
import { Panel } from '../ui/panel.js';
import { PasteField } from '../ui/paste-field.js';

/** @param {Record<string, string>} fields */
async function addTicket({ ticket }) {
  /** @type {Api.Mirror} */
  const { reached } = await send('POST', 'mirrors', { ticket });
  return reached ? 'Added. Your shares will be copied to this mirror.' : 'Added. The mirror does not answer now, so your node will try again later.';
}

/** @param {Api.Mirror} mirror */
function offer({ reached, quotaBytes }) {
  if (!reached) return 'Did not answer when the ticket was added';
  return quotaBytes === 0 ? 'Has revoked your ticket; ask its operator for a new one' : `Stores up to ${size(quotaBytes)} for you`;
}

/** @param {Api.Mirror} mirror */
const row = mirror => html`
  <${Item} key=${mirror.node} icon="mirror" title="Node ${brief(mirror.node)}" aside=${mirror.address} detail=${offer(mirror)}>
    <${ConfirmedAction} label="Forget" about="mirror ${brief(mirror.node)}" work=${() => send('DELETE', `mirrors/${mirror.node}`)}
      consequence="Your node forgets the ticket, and cannot show it again. You need a ticket to store further shares at this mirror, or to recover your keys from it. The mirror keeps the copies that it has." />
  <//>`;

export const MyMirrors = () => html`
  <${Panel} id="my-mirrors" title="My mirrors" hint="Mirrors keep encrypted copies of your shares online while this machine is off. Your node may connect to them, which shows them your IP address.">
    <${Form} label="Use ticket" work=${addTicket}><${PasteField} label="A friend’s ticket" name="ticket" placeholder="mesh-ticket:…" /><//>
    <${List} ...${useList('mirrors')} row=${row} empty="You have no mirrors yet. Ask for a ticket from a friend whose node is always online." />
  <//>`;
