import { brief } from '../format.js';
import { PeerDetails } from '../friends/peer-details.js';
import { html } from '../libraries.js';
import { useAll } from '../polling.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { standingOf } from './standing.js';

/** @param {Api.Peer} peer */
const rank = peer => (peer.linked ? 2 : 0) + peer.trust.score;

/** @param {ReturnType<typeof standingOf>} standing */
const trustCell = ({ summary, detail, progress }) => html`
  <td>${summary}${progress !== undefined && html`<meter aria-label="Progress towards trust" value=${progress} />`}<p class="quiet">${detail}</p></td>`;

/** @param {{status: Api.Status, circuits: Api.Path[]}} props */
export function Peers({ status, circuits }) {
  const trustedFrom = Number(status.layers.find(layer => layer.name === 'trust')?.facts['trusted from']);
  const peers = useAll('peers')?.toSorted((a, b) => rank(b) - rank(a));
  const firstHops = new Set(circuits.map(circuit => circuit.path[0]));
  /** @param {Api.Peer} peer */
  const row = peer => html`
    <tr key=${peer.onionAddress}>
      <td><code>${brief(peer.onionAddress)}</code></td>
      <td>${firstHops.has(peer.onionAddress) ? 'first hop' : peer.linked ? `link ${peer.inbound ? 'in' : 'out'}` : 'no link'}</td>
      <td>${peer.rttMillis ? `${Math.ceil(peer.rttMillis)} ms` : ''}</td>
      ${trustCell(standingOf(peer.trust, trustedFrom))}
      <td class="actions"><${PeerDetails} label="Why" peer=${peer} /></td>
    </tr>`;
  return html`
    <${Panel} title="Peers" hint="A stranger earns trust over some hours, by staying connected and by bringing valid items first. Members of a closed mesh, and those in mesh.trust.named-peers, are trusted before they have a score. Press Why to see what a peer still lacks.">
      <${Table} id="peers" label="Peers" columns=${['Node', 'Place', 'Trip', 'Trust', '']} items=${peers} first=${12} row=${row}
        empty="No other node is known." />
    <//>`;
}
