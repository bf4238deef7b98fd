import { html } from '../libraries.js';

/** @param {{id?: string, of: Record<string, unknown>}} props absent values are left out */
export const Facts = ({ id, of }) => html`
  <dl id=${id}>${Object.entries(of).map(([name, value]) => value != null && html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;
