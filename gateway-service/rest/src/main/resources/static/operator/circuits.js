import { brief } from '../format.js';
import { html, useState } from '../libraries.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { Picture } from './picture.js';
import { postQuantumHops } from './post-quantum-hops.js';

/**
 * Shows the map, and lets the user pick one path on it. Circuits that take the same path share a row.
 * @param {{topology: Api.Topology, known: number}} props
 */
export function Circuits({ topology, known }) {
  const [chosen, choose] = useState('');
  const paths = [...new Set(topology.circuits.map(circuit => circuit.path.join()))].toSorted();
  /** @param {string} path */
  function row(path) {
    const hops = path.split(',').map(brief).join(' → ');
    const circuits = topology.circuits.filter(circuit => circuit.path.join() === path);
    const states = circuits.map(circuit => circuit.state);
    const label = path === chosen ? 'Hide' : 'Show';
    return html`
      <tr key=${path}>
        <td><code>${hops}</code></td><td>${states.length}</td><td>${[...new Set(states)].join(', ')}</td><td>${postQuantumHops(circuits)}</td>
        <td class="actions"><button type="button" aria-label="${label} ${hops}" onClick=${() => choose(path === chosen ? '' : path)}>${label}</button></td>
      </tr>`;
  }
  return html`
    <${Picture} topology=${topology} known=${known} selected=${paths.includes(chosen) ? chosen.split(',') : undefined} />
    <${Panel} title="Circuits from this node" hint="This node sends its requests along these paths, so that the far end does not see who asks.">
      <${Table} id="circuits" label="Circuits" columns=${['Path', 'Circuits', 'State', 'Post-quantum hops', '']} items=${paths} first=${8} row=${row}
        empty="This node has no circuit now. It builds some when it needs them." />
    <//>`;
}
