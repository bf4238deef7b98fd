import { html } from '../libraries.js';
import { usePaging } from './paging.js';

/**
 * @template T
 * @param {import('./paging.js').Paged<T> & {id: string, label: string, columns?: string[], empty?: string}} props
 */
export function Table({ id, label, columns, empty, ...list }) {
  const { rows, more } = usePaging(list);
  return html`
    <table aria-label=${label} hidden=${rows.length === 0}>
      ${columns && html`<thead><tr>${columns.map(title => title ? html`<th>${title}</th>` : html`<td />`)}</tr></thead>`}
      <tbody id=${id}>${rows}</tbody>
    </table>
    ${empty && list.items?.length === 0 && html`<p class="quiet">${empty}</p>`}
    ${more}`;
}
