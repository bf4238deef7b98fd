import { html } from '../libraries.js';
import { Panel } from '../ui/panel.js';

/** @param {Api.Layer} layer */
const row = ({ name, state, facts }) => html`
  <li key=${name} class=${state}>
    <b>${name}</b>
    <span class="quiet">${state === 'up' ? Object.entries(facts).map(fact => fact.join(' ')).join(', ') : 'not answering'}</span>
  </li>`;

/** @param {{layers: Api.Layer[]}} props */
export const Layers = ({ layers }) => html`<${Panel} title="Layers"><ul id="layers" class="topics">${layers.map(row)}</ul><//>`;
