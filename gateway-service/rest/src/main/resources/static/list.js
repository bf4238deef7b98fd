// A table of one of the node's lists: some rows at first, and as many more as the reader asks for.

const PAGE_ITEMS = 200;

export class List {
  #wanted;
  #said = '';
  #body;
  #count = document.createElement('span');
  #more = document.createElement('button');

  /**
   * @param body the table's tbody
   * @param first how many rows there are before the reader asks for more
   * @param row makes an item's row
   * @param order sorts what has come; without it, the node's order stays
   */
  constructor(body, { first, row, order }) {
    this.#body = body;
    this.#wanted = first;
    this.row = row;
    this.order = order;
    this.#more.textContent = 'Show more';
    const foot = document.createElement('p');
    foot.className = 'more';
    foot.hidden = true;
    foot.append(this.#count, this.#more);
    body.closest('table').after(foot);
  }

  /** @param asked called when the reader wants more rows */
  onMore(asked) {
    this.#more.addEventListener('click', () => { this.#wanted += PAGE_ITEMS; asked(); });
  }

  /** @param page asks for one: (limit, cursor) => {items, nextCursor, total} */
  async load(page, wanted = this.#wanted) {
    const items = [];
    let cursor = '', total = 0;
    do {
      const answer = await page(PAGE_ITEMS, cursor);
      items.push(...answer.items);
      total = answer.total;
      cursor = answer.nextCursor;
    } while (cursor && items.length < wanted);
    return { items, total };
  }

  /** Rows that say the same are kept, so that a button that has the focus keeps it; it gets it back when they change. */
  show({ items, total }, ...alsoShown) {
    if (this.order) items.sort(this.order);
    const shown = items.slice(0, this.#wanted);
    const said = JSON.stringify([shown, total, ...alsoShown]);
    if (said === this.#said) return;
    this.#said = said;
    const focused = [...this.#body.querySelectorAll('button, a')].indexOf(document.activeElement);
    this.#body.replaceChildren(...shown.map(this.row));
    this.#body.querySelectorAll('button, a')[focused]?.focus();
    this.#count.textContent = `${shown.length} of ${total}`;
    this.#count.parentElement.hidden = shown.length >= total;
  }
}
