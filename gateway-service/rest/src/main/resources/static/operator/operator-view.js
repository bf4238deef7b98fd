import { capitalised } from '../format.js';
import { layerFault } from '../health.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Beacons } from './beacons.js';
import { Capsules } from './capsules.js';
import { Ceremonies } from './ceremonies.js';
import { Circuits } from './circuits.js';
import { Events } from './events.js';
import { Fees } from './fees.js';
import { Findings } from './findings.js';
import { Gossip } from './gossip.js';
import { PURPOSES } from './layer-facts.js';
import { Layers } from './layers.js';
import { Members } from './members.js';
import { Network } from './network.js';
import { NodeState } from './node-state.js';
import { OperatorEvents } from './operator-events.js';
import { Peers } from './peers.js';
import { Picture } from './picture.js';
import { Radio } from './radio.js';
import { Realm } from './realm.js';
import { Receipts } from './receipts.js';
import { Resources } from './resources.js';
import { Roots } from './roots.js';
import { Running } from './running.js';
import { Services } from './services.js';
import { Settings } from './settings.js';
import { Traffic } from './traffic.js';

const TOPOLOGY_POLL_MILLIS = 1000;

/**
 * Each part has a wide column and a narrow one. A frozen layer delays the topology, and that must not hide the findings.
 * @type {Map<string, (status: Api.Status, topology: Api.Topology | undefined, answers: boolean) => unknown[]>}
 */
const PARTS = new Map();
PARTS.set('overview', (status, _, answers) => [
  html`<${Findings} status=${status} /><${Members} /><${Resources} status=${status} />`,
  html`<${NodeState} status=${status} /><${Events} answers=${answers} />`,
]);
PARTS.set('gateway', status => [
  html`<${Network} /><${Services} /><${Radio} /><${Settings} />`,
  status.closed && html`<${Realm} />`,
]);
PARTS.set('discovery', () => [html`<${Beacons} />`]);
PARTS.set('trust', (status, topology) => [html`<${Peers} status=${status} circuits=${topology?.circuits ?? []} /><${Fees} />`]);
PARTS.set('routing', (status, topology) => [topology && html`<${Circuits} topology=${topology} known=${status.peers + 1} />`]);
PARTS.set('gossip', () => [html`<${Gossip} />`, html`<${OperatorEvents} />`]);
PARTS.set('state', (status, topology) => [
  html`
    <${Roots} state=${status.state} />
    <${Capsules} status=${status} transfers=${topology?.transfers ?? []} />
    <${Traffic} transfers=${topology?.transfers ?? []} />
    <${Running} />`,
  html`${topology && html`<${Picture} topology=${topology} known=${status.peers + 1} />`}<${Receipts} /><${Ceremonies} />`,
]);

/** @param {{status: Api.Status, part?: string, answers: boolean}} props answers is false while the node does not answer */
export function OperatorView({ status, part = '', answers }) {
  const topology = useAnswer('topology', TOPOLOGY_POLL_MILLIS);
  const shown = PARTS.has(part) ? part : 'overview';
  const [wide, narrow] = PARTS.get(shown)?.(status, topology, answers) ?? [];
  const own = status.layers.filter(layer => layer.name === shown);
  const faults = new Map(status.layers.map(layer => [layer.name, layerFault(layer)]));
  const fault = answers && faults.get(shown);
  /** @param {string} name */
  const tab = name => html`
    <a href="#operator/${name}" class=${faults.get(name) ? 'failed' : ''} aria-current=${name === shown ? 'page' : null}>
      ${capitalised(name)}${faults.get(name) && html` <span role="img" aria-label="is ${faults.get(name)}">✕</span>`}
    </a>`;
  return html`
    <nav id="parts" aria-label="Layers">${[...PARTS.keys()].map(tab)}</nav>
    ${PURPOSES[shown] && html`<p id="purpose">${PURPOSES[shown]}</p>`}
    ${fault && html`<p id="layer-fault" class="note bad"><strong>This layer is ${fault}</strong>What you see below may be outdated or incomplete.</p>`}
    <div class=${fault ? 'operator stale' : 'operator'} key=${shown}>
      <div id="wide" class="stack">${wide}</div>
      <div class="stack">${own.length > 0 && html`<${Layers} layers=${own} answers=${answers} />`}${narrow}</div>
      ${shown === 'overview' && html`<${Layers} layers=${status.layers} answers=${answers} />`}
    </div>`;
}
