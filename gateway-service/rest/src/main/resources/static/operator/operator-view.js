import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Capsules } from './capsules.js';
import { Ceremonies } from './ceremonies.js';
import { Events } from './events.js';
import { Fees } from './fees.js';
import { Findings } from './findings.js';
import { Layers } from './layers.js';
import { Network } from './network.js';
import { NodeState } from './node-state.js';
import { OperatorEvents } from './operator-events.js';
import { Peers } from './peers.js';
import { Picture } from './picture.js';
import { Radio } from './radio.js';
import { Realm } from './realm.js';
import { Receipts } from './receipts.js';
import { Resources } from './resources.js';
import { Running } from './running.js';
import { Services } from './services.js';
import { Settings } from './settings.js';
import { Traffic } from './traffic.js';

const TOPOLOGY_POLL_MILLIS = 1000;

/** @param {{status: Api.Status}} props */
export function OperatorView({ status }) {
  const topology = useAnswer('topology', TOPOLOGY_POLL_MILLIS);
  // A frozen layer delays the topology, and that is when the operator needs the findings most.
  if (!topology) return html`<div class="operator"><div class="stack"><${Findings} status=${status} /></div></div>`;
  return html`
    <div class="operator">
      <div id="wide" class="stack">
        <${Findings} status=${status} />
        <${Resources} status=${status} />
        <${Radio} />
        <${Picture} topology=${topology} known=${status.peers + 1} />
        <${Traffic} transfers=${topology.transfers} />
        <${Capsules} status=${status} transfers=${topology.transfers} />
        <${Running} />
        <${Fees} />
      </div>
      <div class="stack">
        <${NodeState} status=${status} />
        ${status.closed && html`<${Realm} />`}
        <${Peers} circuits=${topology.circuits} />
        <${Events} />
        <${Receipts} />
        <${Services} />
        <${OperatorEvents} />
        <${Ceremonies} />
        <${Network} />
        <${Settings} />
      </div>
      <${Layers} layers=${status.layers} />
    </div>`;
}
