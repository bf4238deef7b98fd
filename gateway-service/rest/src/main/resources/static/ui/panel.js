import { html } from '../libraries.js';

/** @param {{id?: string, title: string, hint?: string, actions?: unknown, children: unknown}} props */
export const Panel = ({ id, title, hint, actions, children }) => html`
  <section id=${id}>
    <div class="heading">
      <hgroup><h2>${title}</h2>${hint && html`<p class="quiet">${hint}</p>`}</hgroup>
      ${actions && html`<div class="buttons">${actions}</div>`}
    </div>
    ${children}
  </section>`;
