import { unportable } from '../files/portability.js';
import { html, useMemo } from '../libraries.js';
import { usePaging } from '../ui/paging.js';

/** @param {{entries: import('../files/selection.js').Entry[]}} props */
export function NameWarning({ entries }) {
  const items = useMemo(() => unportable(entries.map(entry => entry.path)), [entries]);
  const { rows, more } = usePaging({ items, first: 5, row: path => html`<li key=${path}><code><bdi>${path}</bdi></code></li>` });
  return items.length > 0 && html`
    <div id="unportable" class="note warn" role="status">
      <div><strong>Not every disk can hold these names, so readers may get them renamed</strong><ul>${rows}</ul>${more}</div>
    </div>`;
}
