import { html } from '../libraries.js';
import { Icon } from './icon.js';

/**
 * A row of a list.
 * @param {{icon: string, title: string, aside?: string, detail: unknown, children?: unknown}} props children: its buttons
 */
export const Item = ({ icon, title, aside, detail, children }) => html`
  <li class="item">
    <${Icon} name=${icon} />
    <div class="text">
      <p><bdi class="title">${title}</bdi> <span class="quiet">${aside}</span></p>
      <div class="quiet">${detail}</div>
    </div>
    <div class="buttons">${children}</div>
  </li>`;
