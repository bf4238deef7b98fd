import { html } from '../libraries.js';
import { usePaging } from './paging.js';

/**
 * @template T
 * @param {import('./paging.js').Paged<T> & {empty: string}} props
 */
export function List({ empty, ...list }) {
  const { rows, more } = usePaging(list);
  return rows.length === 0 ? html`<p class="empty">${list.items ? empty : 'Loading…'}</p>` : html`<ul>${rows}</ul>${more}`;
}
