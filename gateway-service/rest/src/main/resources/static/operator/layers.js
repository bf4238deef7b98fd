import { html } from '../libraries.js';
import { Panel } from '../ui/panel.js';

/** @param {Api.Layer} layer */
function row({ name, state, facts, findings }) {
  const answers = state === 'up' && !findings.some(finding => finding.code === 'GATEWAY-LAYER-BUSY');
  return html`
    <li key=${name} class=${answers ? 'up' : 'down'}>
      <b>${name}</b>
      <span class="quiet">${answers ? Object.entries(facts).map(fact => fact.join(' ')).join(', ') : 'This layer does not answer.'}</span>
    </li>`;
}

/** @param {{layers: Api.Layer[]}} props */
export const Layers = ({ layers }) => html`<${Panel} title="Layers"><ul id="layers" class="topics">${layers.map(row)}</ul><//>`;
