import { ago, brief, plural, size } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** @param {Api.Beacon} beacon */
const row = ({ onionAddress, issuedAtMillis, storageClass, claimedScore, capabilities }) => html`
  <tr key=${onionAddress}>
    <td><code title=${onionAddress}>${brief(onionAddress)}</code><p class="quiet">${capabilities.join(', ')}</p></td>
    <td>${ago(issuedAtMillis)}</td>
    <td>${size(2 ** (20 + storageClass))}</td>
    <td>${claimedScore.toFixed(2)}</td>
  </tr>`;

export function Beacons() {
  const beacons = useAnswer('beacons');
  const interval = beacons?.intervalMillis ? `This node sends a beacon about every ${plural(beacons.intervalMillis / 1000, 'second')}. ` : '';
  return html`
    <${Panel} title="Beacons" hint="A beacon is a small signed message with which a node announces itself on the local network. ${interval}${beacons?.reason ?? ''}">
      <${Table} id="beacons" label="Beacons" columns=${['Node and capabilities', 'Sent', 'Storage', 'Claimed score']} items=${beacons?.heard} first=${12}
        row=${row} empty="No beacon has been heard. Nodes outside the local network are found through invitations and peers." />
    <//>`;
}
