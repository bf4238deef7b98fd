import { send } from '../api.js';
import { date, nameOf } from '../format.js';
import { html, useLayoutEffect } from '../libraries.js';
import { useList } from '../polling.js';
import { Field } from '../ui/field.js';
import { Form } from '../ui/form.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** The text outlives its tab. */
let draft = '';

/** @param {{currentTarget: HTMLInputElement}} event */
const keepDraft = ({ currentTarget }) => { draft = currentTarget.value; };

/** @param {Record<string, string>} fields */
async function sendEvent({ text }) {
  await send('POST', 'operator-events', { text });
  if (draft === text) draft = '';
  return 'sent';
}

function TextField() {
  useLayoutEffect(() => { /** @type {HTMLInputElement} */ (document.getElementById('event-text')).value = draft; }, []);
  return html`<${Field} id="event-text" label="Public notice, signed by this node" name="text" required onInput=${keepDraft} />`;
}

/** @param {Api.OperatorEvent} event */
const row = ({ eventId, issuer, own, atMillis, type, text, attributes }) => html`
  <tr key=${eventId}><td>
    <div class="quiet" title=${issuer}>${date(atMillis)} · ${own ? 'this node' : nameOf(issuer) ?? issuer.slice(0, 16)} · <bdi>${type}</bdi></div>
    <p>${text}</p>
    ${Object.entries(attributes).map(([name, value]) => html`<div class="quiet">[${name}=${value}]</div>`)}
  </td></tr>`;

export const OperatorEvents = () => html`
  <${Panel} title="Operator events">
    <${Form} label="Send to all" work=${sendEvent}>
      <${TextField} />
    <//>
    <${Table} id="operator-events" label="Operator events" ...${useList('operator-events')} first=${5} row=${row} empty="None so far." />
  <//>`;
