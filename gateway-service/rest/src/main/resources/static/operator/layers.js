import { capitalised } from '../format.js';
import { html } from '../libraries.js';
import { Panel } from '../ui/panel.js';
import { factsOf } from './layer-facts.js';

/** @param {[string, string]} fact */
const fact = ([title, value]) => html`<div><dt>${title}</dt><dd>${value}</dd></div>`;

/** @param {Api.Layer} layer */
function row({ name, state, facts, findings }) {
  const answers = state === 'up' && !findings.some(finding => finding.code === 'GATEWAY-LAYER-BUSY');
  return html`
    <li key=${name} class=${answers ? 'up' : 'down'}>
      <h3 class="state ${answers ? 'good' : 'bad'}">${capitalised(name)}</h3>
      ${answers ? html`<dl>${Object.entries(factsOf({ name, facts })).map(fact)}</dl>` : html`<p>This layer does not answer.</p>`}
    </li>`;
}

/** @param {{layers: Api.Layer[]}} props */
export const Layers = ({ layers }) => html`<${Panel} title=${layers.length > 1 ? 'Layers' : 'This layer'}><ul id="layers">${layers.map(row)}</ul><//>`;
