import { capitalised } from '../format.js';
import { layerFault } from '../health.js';
import { html } from '../libraries.js';
import { Panel } from '../ui/panel.js';
import { factsOf } from './layer-facts.js';

/** @param {[string, string]} fact */
const fact = ([title, value]) => html`<div><dt>${title}</dt><dd>${value}</dd></div>`;

/**
 * @param {Api.Layer} layer
 * @param {boolean} nodeAnswers
 */
function row(layer, nodeAnswers) {
  const fault = layerFault(layer);
  const up = nodeAnswers && !fault;
  return html`
    <li key=${layer.name} class=${up ? 'up' : 'down'}>
      <h3 class="state ${up ? 'good' : 'bad'}">${capitalised(layer.name)}</h3>
      ${up
        ? html`<dl>${Object.entries(factsOf(layer)).map(fact)}</dl>`
        : html`<p>${nodeAnswers ? `This layer is ${fault}.` : 'Its state is unknown, because the node does not answer.'}</p>`}
    </li>`;
}

/** @param {{layers: Api.Layer[], answers: boolean}} props */
export const Layers = ({ layers, answers }) => html`
  <${Panel} title=${layers.length > 1 ? 'Layers' : 'This layer'}><ul id="layers">${layers.map(layer => row(layer, answers))}</ul><//>`;
