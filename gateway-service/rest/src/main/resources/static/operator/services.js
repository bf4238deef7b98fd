import { send } from '../api.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Action } from '../ui/action.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** @param {Api.Service} service */
const row = ({ id, address, port, targetHost, targetPort, clients, state }) => html`
  <tr key=${id}>
    <td class="whole">${address}${port === 80 ? '' : `:${port}`}</td>
    <td>${targetHost && `${targetHost}:`}${targetPort}</td>
    <td>${clients.length ? `${clients.length} named` : 'everyone'}</td>
    <td>${state}${state === 'suspended' && html` <${Action} label="Confirm" about="the service ${id}" work=${() => send('POST', `services/${id}/confirm`)} />`}</td>
  </tr>`;

export function Services() {
  const services = useAnswer('services');
  return services && html`
    <${Panel} title="Services">
      ${services.socks ? html`
        <p class="quiet">Programs on this node’s machine reach addresses in the mesh through its proxy:</p>
        <code class="whole">curl --proxy socks5h://${services.socks} ADDRESS.mesh</code>
        <p class="quiet">The proxy refuses IP addresses and names outside the mesh.</p>`
      : html`<p class="quiet">This node’s SOCKS proxy is not running.</p>`}
      <${Table} id="services" label="Services" columns=${['Address', 'Target', 'For', 'State']} items=${services.items} row=${row} />
    <//>`;
}
