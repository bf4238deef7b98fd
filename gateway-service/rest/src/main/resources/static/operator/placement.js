// Where the picture draws nodes: a few by a spring model, and many on rings.

/** @typedef {{x: number, y: number}} Point */
/** @typedef {Map<string, Point>} Places by onion address */

// Springs push more nodes than this into the corners.
export const MAX_ON_SPRINGS = 8;
const SPRING_ROUNDS = 60;
const OUTER_RING = { capacity: 20, x: 440, y: 300 };
const RINGS = [{ capacity: 16, x: 270, y: 205 }, OUTER_RING];

/**
 * A number from 0 to 1 that is the same for the same address, so that nodes keep their places on reload.
 * @param {string} address
 */
function fraction(address) {
  let hash = 2166136261;
  for (const c of address) hash = Math.imul(hash ^ c.charCodeAt(0), 16777619);
  return (hash >>> 0) / 2 ** 32;
}

/**
 * @param {Point} radii
 * @param {number} turns
 */
const onEllipse = ({ x, y }, turns) => ({ x: x * Math.cos(2 * Math.PI * turns), y: y * Math.sin(2 * Math.PI * turns) });

/**
 * This node in the middle, its links around it, and others outside; where there are too many, those on its paths come first.
 * @param {Api.Topology} topology
 */
function onRings({ self, nodes, circuits, transfers }) {
  const onPaths = new Set([...circuits, ...transfers.flatMap(transfer => transfer.legs)].flatMap(it => it.path));
  const sorted = nodes.toSorted((a, b) => Number(onPaths.has(b.onionAddress)) - Number(onPaths.has(a.onionAddress)));
  const places = new Map([[self, { x: 0, y: 0 }]]);
  RINGS.forEach((ring, outer) => {
    const addresses = sorted.filter(node => !places.has(node.onionAddress) && (outer || node.linked))
      .slice(0, ring.capacity).map(node => node.onionAddress).sort();
    addresses.forEach((address, index) => places.set(address, onEllipse(ring, (index + outer / 2) / addresses.length)));
  });
  return places;
}

/**
 * One step: the centre attracts a node, other nodes repel it, and its links are springs.
 * @param {[string, Point]} node
 * @param {Places} places
 * @param {Api.Edge[]} edges
 */
function moved([address, at], places, edges) {
  let x = at.x * 0.996, y = at.y * 0.994;
  for (const [other, there] of places) {
    const dx = at.x - there.x, dy = at.y - there.y;
    const length = Math.max(1, Math.hypot(dx, dy));
    const linked = edges.some(({ a, b }) => (a === address && b === other) || (a === other && b === address));
    const push = 900 / Math.max(400, length ** 2) - (linked ? (length - 330) * 0.01 / length : 0);
    x += dx * push;
    y += dy * push;
  }
  return { x: Math.max(-OUTER_RING.x, Math.min(OUTER_RING.x, x)), y: Math.max(-OUTER_RING.y, Math.min(OUTER_RING.y, y)) };
}

/**
 * @param {Api.Topology} topology
 * @param {Places} before
 * @returns {Places} of the nodes that are drawn
 */
export function place(topology, before) {
  const { nodes, edges } = topology;
  if (nodes.length > MAX_ON_SPRINGS) return onRings(topology);
  let places = new Map(nodes.map(({ onionAddress }, index) =>
    [onionAddress, before.get(onionAddress) ?? onEllipse(RINGS[0], index / nodes.length + fraction(onionAddress) * 0.05)]));
  for (let round = 0; round < SPRING_ROUNDS; round++) places = new Map([...places].map(node => [node[0], moved(node, places, edges)]));
  return places;
}
