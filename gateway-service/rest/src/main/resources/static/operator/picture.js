import { brief } from '../format.js';
import { html, useMemo, useRef } from '../libraries.js';
import { MAX_ON_SPRINGS, place } from './placement.js';

/** @import { Places } from './placement.js' */

// A fetch may begin and end between two polls, so its path stays in the picture for a while.
const LINGER_MILLIS = 5000;
const DOT_DELAYS = ['0s', '-0.4s', '-0.8s', '-1.2s'];

/**
 * The legs of fetches that run, and of those that ended a moment ago while the picture was shown.
 * @param {Api.Transfer[]} transfers
 */
function useActiveLegs(transfers) {
  const lingering = useRef(/** @type {Map<string, number> | null} */ (null));
  const before = lingering.current;
  const now = performance.now();
  const until = lingering.current = new Map(transfers.filter(transfer => transfer.state === 'done')
    .map(({ transferId }) => [transferId, before ? before.get(transferId) ?? now + LINGER_MILLIS : 0]));
  return transfers.flatMap(transfer => transfer.legs.filter(leg => transfer.state === 'running'
    ? ['open', 'draining'].includes(leg.state)
    : leg.shards > 0 && (until.get(transfer.transferId) ?? 0) > now));
}

/**
 * A path through the hops, bent so that it does not hide the links below it.
 * @param {string[]} addresses
 * @param {Places} places
 */
function curve(addresses, places) {
  return addresses.flatMap(address => places.get(address) ?? []).map((b, index, points) => {
    const a = points[index - 1];
    return a ? `Q${(a.x + b.x) / 2 - (b.y - a.y) * 0.12} ${(a.y + b.y) / 2 + (b.x - a.x) * 0.12} ${b.x} ${b.y}` : `M${b.x} ${b.y}`;
  }).join('');
}

/**
 * The dots move from the far end to this node, which asked for the capsule.
 * @param {string} path
 */
const legLine = path => html`
  <path class="circuit" d=${path} />
  ${DOT_DELAYS.map(begin => html`
    <circle class="capsule" r="6">
      <animateMotion path=${path} dur="1.6s" begin=${begin} repeatCount="indefinite" keyPoints="1;0" keyTimes="0;1" calcMode="linear" />
    </circle>`)}`;

/**
 * @param {Api.Edge} edge
 * @param {Places} places
 */
function edgeLine(edge, places) {
  const a = places.get(edge.a), b = places.get(edge.b);
  return a && b && html`
    <line class=${edge.bothSigned ? 'edge' : 'edge half'} x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}>
      <title>${edge.rttMicros ? `${(edge.rttMicros / 1000).toFixed(1)} ms round trip` : 'link'}</title>
    </line>`;
}

/**
 * @param {Api.Node} node
 * @param {Places} places
 * @param {boolean} chosen is true for the nodes of the highlighted path
 */
function nodeMark({ onionAddress, self, linked, trust }, places, chosen) {
  const at = places.get(onionAddress);
  const note = self ? 'this node' : trust && trust.score >= 0.0005 ? `trust ${trust.score.toFixed(3)}` : '';
  return at && html`
    <g key=${onionAddress} class="node ${trust?.verdict ?? 'unscored'} ${self ? 'self' : linked ? '' : 'far'} ${chosen ? 'chosen' : ''}" transform="translate(${at.x} ${at.y})">
      <title>${onionAddress}</title>
      <circle r=${self ? 22 : 17} />
      <text y="22" dy="1em">${brief(onionAddress)}</text>
      <text y="22" dy="2.3em" class="caption">${note}</text>
    </g>`;
}

/**
 * One or two nodes need only a strip of the picture.
 * @param {Places} places
 */
function frame(places) {
  const heights = [...places.values()].map(point => point.y);
  const flat = places.size <= 2 && heights.every(y => Math.abs(y) < 70);
  return flat ? '-545 -100 1090 280' : '-545 -335 1090 745';
}

/** @param {{topology: Api.Topology, known: number, selected?: string[]}} props selected is a path to highlight */
export function Picture({ topology, known, selected }) {
  const { self, nodes, edges, circuits, transfers } = topology;
  const before = useRef(/** @type {Places} */ (new Map()));
  const places = before.current = useMemo(() => place(topology, before.current), [topology]);
  const crowded = places.size > MAX_ON_SPRINGS;
  const legs = useActiveLegs(transfers);
  const idle = circuits.filter(circuit => !legs.some(leg => leg.path.join() === circuit.path.join()));
  return html`
    <section id="map">
      <svg id="mesh" class=${crowded ? 'crowded' : ''} viewBox=${frame(places)} role="img" aria-label="The mesh as this node sees it">
        <g>${edges.map(edge => edgeLine(edge, places))}</g>
        <g>${idle.map(({ state, path }) => html`
          <path class="circuit ${state === 'building' ? state : 'idle'}" d=${curve([self, ...path], places)} />`)}</g>
        <g>${legs.map(leg => legLine(curve([self, ...leg.path], places)))}</g>
        ${selected && html`<path class="circuit selected" d=${curve([self, ...selected], places)} />`}
        <g>${nodes.map(node => nodeMark(node, places, !!selected?.includes(node.onionAddress)))}</g>
      </svg>
      <ul class="legend">
        ${['trusted', 'unscored', 'distrusted'].map(verdict => html`<li><i class="dot ${verdict}" />${verdict === 'unscored' ? 'not trusted yet' : verdict}</li>`)}
        <li><i class="dot other far" />faded: not connected to this node</li>
        <li><i class="line other" />connection that both ends confirm</li>
        <li><i class="line other dashed" />connection that only one end reports</li>
        <li><i class="line own" />circuit from here</li>
        <li><i class="line own dashed" />circuit being built</li>
        <li><i class="dot served" />capsule on its way</li>
        ${known > places.size && html`<li>${places.size} of ${known} nodes are drawn; “mesh peers” lists all</li>`}
        ${crowded && html`<li class="when-small">at this size, only this node and a chosen circuit have labels</li>`}
      </ul>
    </section>`;
}
