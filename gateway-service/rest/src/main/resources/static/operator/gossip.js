import { brief, count, plural, size } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** @param {Api.GossipLane} lane */
const laneRow = ({ name, kinds, queuedBytes, received, duplicates }) => html`
  <tr key=${name}>
    <td>${name}<p class="quiet">${kinds.join(', ')}</p></td><td>${size(queuedBytes)}</td><td>${count(received)}</td><td>${count(duplicates)}</td>
  </tr>`;

/** @param {Api.GossipPeer} peer */
const peerRow = ({ onionAddress, fastLane, delayMillis, reason, backoffMillis }) => html`
  <tr key=${onionAddress}>
    <td><code title=${onionAddress}>${brief(onionAddress)}</code></td>
    <td>${fastLane ? 'fast lane' : `${count(delayMillis)} ms`}</td>
    <td>${reason} ${backoffMillis > 0 && `It has withheld items, so its announcements are ignored for ${plural(Math.ceil(backoffMillis / 1000), 'second')}.`}</td>
  </tr>`;

export function Gossip() {
  const gossip = useAnswer('gossip');
  return html`
    <${Panel} title="Lanes" hint="On a busy connection, each lane gets twice the bandwidth of the one below it.">
      <${Table} id="lanes" label="Lanes" columns=${['Lane', 'Queued', 'Received', 'Duplicates']} items=${gossip?.lanes} row=${laneRow} />
    <//>
    <${Panel} title="Delays" hint="An item waits this long before this node verifies it and passes it on.">
      <${Table} id="delays" label="Delays" columns=${['From', 'Delay', 'Reason']} items=${gossip?.peers} first=${12} row=${peerRow}
        empty="No peer is connected." />
    <//>`;
}
