import { html } from '../libraries.js';

/** @param {{id?: string, title: string, hint?: string, children: unknown}} props */
export const Panel = ({ id, title, hint, children }) => html`
  <section id=${id}>
    <hgroup><h2>${title}</h2>${hint && html`<p class="quiet">${hint}</p>`}</hgroup>
    ${children}
  </section>`;
