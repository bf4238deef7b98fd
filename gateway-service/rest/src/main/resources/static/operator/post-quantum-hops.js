import { brief } from '../format.js';

/**
 * Says which hops of one path were verified with a post-quantum key in all its circuits. One that is still being built counts only if there is no other.
 * @param {Api.Path[]} circuits
 */
export function postQuantumHops(circuits) {
  const built = circuits.filter(circuit => circuit.state !== 'building');
  const counted = built.length > 0 ? built : circuits;
  const path = circuits[0]?.path ?? [];
  const classical = path.filter((_, hop) => counted.some(circuit => !circuit.postQuantum[hop]));
  if (classical.length === 0) return 'all';
  return classical.length === path.length ? 'none' : `all but ${classical.map(brief).join(' and ')}`;
}
