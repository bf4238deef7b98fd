/**
 * Has the browser ask before it closes the page, until this work has ended.
 * @template T
 * @param {Promise<T>} work
 */
export function askBeforeLeaving(work) {
  const ask = (/** @type {Event} */ event) => event.preventDefault();
  addEventListener('beforeunload', ask);
  return work.finally(() => removeEventListener('beforeunload', ask));
}
