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
  return reached ? 'Added. Your shares are copied to it.' : 'Added. It does not answer now, so your node tries again later.';
}

/** @param {Api.Mirror} mirror */
const row = ({ node, reached, quotaBytes, address }) => html`
  <${Item} key=${node} icon="mirror" title="Node ${brief(node)}" aside=${address}
    detail=${reached ? `Stores up to ${size(quotaBytes)} for you` : 'Did not answer when the ticket was added'}>
    <${ConfirmedAction} label="Forget" about="mirror ${brief(node)}" work=${() => send('DELETE', `mirrors/${node}`)}
      consequence="Your node forgets the ticket. The mirror keeps the copies that it has." />
  <//>`;

export const MyMirrors = () => html`
  <${Panel} id="my-mirrors" title="My mirrors" hint="They keep encrypted copies online while this machine is off. Your node may dial them, which shows them your IP address.">
    <${Form} label="Use ticket" work=${addTicket}><${PasteField} label="A friend’s ticket" name="ticket" placeholder="mesh-ticket:…" /><//>
    <${List} ...${useList('mirrors')} row=${row} empty="No tickets yet. Ask a friend whose node is always on for one." />
  <//>`;
