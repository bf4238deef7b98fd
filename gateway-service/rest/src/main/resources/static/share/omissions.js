import { SECRET } from '../files/selection.js';
import { html } from '../libraries.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { usePaging } from '../ui/paging.js';

/** @param {{omitted: import('../files/selection.js').Selection['omitted'], onIncludeSecrets: () => void}} props */
export function Omissions({ omitted, onIncludeSecrets }) {
  const { rows, more } = usePaging({
    items: omitted,
    first: 5,
    row: ({ path, reason }) => html`<li key=${path}><code><bdi>${path}</bdi></code> <span class="quiet">${reason}</span></li>`,
  });
  return omitted.length > 0 && html`
    <div id="omitted" class="note warn" role="status">
      <div><strong>Left out</strong><ul>${rows}</ul>${more}</div>
      ${omitted.some(({ reason }) => reason === SECRET) && html`
        <${ConfirmedAction} label="Include secrets" about="in this share" work=${onIncludeSecrets}
          consequence="These files may hold passwords or private keys. Everyone who gets the link could use them." />`}
    </div>`;
}
