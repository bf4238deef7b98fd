import { html } from '../libraries.js';

/**
 * Shows a checkbox with its label. Other properties become attributes of the input.
 * @param {{label: string, hint?: string}} props
 */
export const Choice = ({ label, hint, ...input }) => html`
  <label class="choice"><input type="checkbox" ...${input} /><span>${label} ${hint && html`<span class="quiet">${hint}</span>`}</span></label>`;
