import { plural } from '../format.js';
import { html } from '../libraries.js';
import { Facts } from '../ui/facts.js';
import { Panel } from '../ui/panel.js';

/** @param {{status: Api.Status}} props */
export const NodeState = ({ status: { onionAddress, anonymity, realm, cycle, links, peers, state } }) => html`
  <${Panel} title="This node" hint=${anonymity}>
    <${Facts} id="state" of=${{
      address: html`<span id="self" class="whole">${onionAddress}</span>`,
      realm,
      'state root': state?.root,
      capsules: state?.manifests,
      receipts: state?.receipts,
      running: state?.running,
      cycle,
      links: `${links} of ${plural(peers, 'known node')}`,
      agreeing: state && `${state.peers.filter(peer => peer.agrees).length} of ${plural(state.peers.length, 'peer')}`,
    }} />
  <//>`;
