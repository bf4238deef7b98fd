import { ago, brief } from '../format.js';
import { html } from '../libraries.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** @param {Api.PeerRoot} peer */
const row = ({ onionAddress, root, agrees, heardAtMillis, difference }) => html`
  <tr key=${onionAddress}>
    <td><code title=${onionAddress}>${brief(onionAddress)}</code></td>
    <td><code title=${root}>${brief(root)}</code></td>
    <td>${ago(heardAtMillis)}</td>
    <td><span class="state ${agrees ? 'good' : 'warn'}">${agrees ? 'in sync' : 'differs'}</span> <span class="quiet">${difference}</span></td>
  </tr>`;

/** @param {{state?: Api.Roots | null}} props */
export const Roots = ({ state }) => state && html`
  <${Panel} title="State roots"
    hint="A state root is one hash over a node’s records of capsules and receipts, so nodes with the same root know the same. This node’s is ${brief(state.root)}. Roots differ for a while after each publication, until the nodes have fetched what they lack.">
    <${Table} id="roots" label="State roots" columns=${['Peer', 'State root', 'Reported', 'State']} first=${6} row=${row}
      items=${state.peers.toSorted((a, b) => Number(a.agrees) - Number(b.agrees))} empty="No peer has reported its root." />
  <//>`;
