import { PAGE_ITEMS } from '../api.js';
import { count } from '../format.js';
import { html, useState } from '../libraries.js';
import { useKeptFocus } from './focus.js';

/**
 * @template T
 * @typedef {object} Paged
 * @property {T[]} [items] absent while they load
 * @property {(item: T) => unknown} row with a key, so that a row keeps its focus when others come and go
 * @property {number} [first] how many are shown before the user asks for more
 * @property {number} [total] where the node has more than the items
 * @property {(wanted: number) => void} [onMore]
 */

/**
 * The rows to show, and the button for more.
 * @template T
 * @param {Paged<T>} list
 */
export function usePaging({ items = [], row, first = 20, total = items.length, onMore }) {
  const [wanted, setWanted] = useState(first);
  useKeptFocus();
  const shown = items.slice(0, wanted);
  function showMore() {
    setWanted(wanted + PAGE_ITEMS);
    onMore?.(wanted + PAGE_ITEMS);
  }
  const more = shown.length < total && html`
    <p class="buttons quiet">${count(shown.length)} of ${count(total)}<button type="button" onClick=${showMore}>Show more</button></p>`;
  return { rows: shown.flatMap(row), more };
}
