import { brief, plural, size } from '../format.js';
import { html } from '../libraries.js';
import { useAll } from '../polling.js';
import { Item } from '../ui/item.js';
import { List } from '../ui/list.js';
import { Panel } from '../ui/panel.js';
import { PeerDetails } from './peer-details.js';

/** @param {Api.Peer} peer */
const row = peer => html`
  <${Item} key=${peer.onionAddress} icon="node" title="Node ${brief(peer.onionAddress)}" aside=${peer.remoteAddress}
    detail=${html`<p class="state good">${size(peer.bytesIn ?? 0)} received, ${size(peer.bytesOut ?? 0)} sent</p>`}>
    <${PeerDetails} label="Details" peer=${peer} />
  <//>`;

/** @param {{self: string}} props */
export function LinkedNodes({ self }) {
  const peers = useAll('peers');
  const others = peers?.filter(peer => !peer.linked).length;
  return html`
    <${Panel} id="linked" title="Connected nodes"
      hint="Your own node is ${brief(self)}.${others ? ` It knows of ${plural(others, 'other')} besides these.` : ''}">
      <${List} items=${peers?.filter(peer => peer.linked)} row=${row}
        empty="No node is connected yet. Nodes on the same local network find each other automatically, and all others need an invitation." />
    <//>`;
}
