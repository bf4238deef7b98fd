import { html } from '../libraries.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { usePaging } from '../ui/paging.js';
import { GIT_IGNORED, SECRET } from './selection.js';

/** @param {{omitted: import('./selection.js').Selection['omitted'], onIncludeSecrets: () => void, id?: string, noun?: string}} props */
export function Omissions({ omitted, onIncludeSecrets, id = 'omitted', noun = 'share' }) {
  const { rows, more } = usePaging({
    items: omitted,
    first: 5,
    row: ({ path, reason }) => html`<li key=${path}><code><bdi>${path}</bdi></code> <span class="quiet">${reason}</span></li>`,
  });
  return omitted.length > 0 && html`
    <div id=${id} class="omitted note warn" role="status">
      <div><strong>Left out</strong><ul>${rows}</ul>${more}</div>
      ${omitted.some(({ reason }) => reason === SECRET || reason === GIT_IGNORED) && html`
        <${ConfirmedAction} label="Include secrets" about="in this ${noun}" work=${onIncludeSecrets}
          consequence="These files may hold passwords or private keys. Everyone who can read the ${noun} could use them." />`}
    </div>`;
}
