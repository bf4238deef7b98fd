// Keeps what the page shows up to date.

import { PAGE_ITEMS, get, list } from './api.js';
import { useLayoutEffect, useRef, useState } from './libraries.js';

const POLL_MILLIS = 2000;

/** @type {Set<() => void>} */
const pollers = new Set();

/** Reloads everything that is shown, as after a change. */
export const refresh = () => pollers.forEach(poll => poll());

document.addEventListener('visibilitychange', refresh);

/**
 * A failure keeps the last value: the health line says which layer is away.
 * @template T
 * @param {() => Promise<T>} load
 * @param {unknown} key polling starts anew when it changes
 * @returns {T | undefined}
 */
export function usePoll(load, key, intervalMillis = POLL_MILLIS) {
  const [value, setValue] = useState(/** @type {T | undefined} */ (undefined));
  useLayoutEffect(() => {
    let timer = 0;
    let latest = 0;
    async function poll() {
      clearTimeout(timer);
      const round = ++latest;
      const [result] = await Promise.allSettled([load()]);
      if (round !== latest) return;
      if (result.status === 'fulfilled') setValue(result.value);
      if (!document.hidden) timer = window.setTimeout(poll, intervalMillis);
    }
    pollers.add(poll);
    poll();
    return () => {
      latest++;
      clearTimeout(timer);
      pollers.delete(poll);
    };
  }, [key, intervalMillis]);
  return value;
}

/**
 * @template {keyof Api.Answers} Path
 * @param {Path} path
 * @param {number} [intervalMillis]
 * @returns {Api.Answers[Path] | undefined}
 */
export const useAnswer = (path, intervalMillis) => usePoll(() => get(path), path, intervalMillis);

/**
 * All of a list; the longer it is, the less often it is loaded.
 * @template {keyof Api.Lists} Path
 * @param {Path} path
 */
export function useAll(path) {
  const [pages, setPages] = useState(1);
  return usePoll(async () => {
    const { items } = await list(path);
    setPages(1 + Math.floor(items.length / PAGE_ITEMS));
    return items;
  }, path, POLL_MILLIS * pages);
}

/**
 * As much of a list as a table asks for.
 * @template {keyof Api.Lists} Path
 * @param {Path} path
 * @param {string} [filters] are further query parameters
 */
export function useList(path, filters = '') {
  const [wanted, onMore] = useState(PAGE_ITEMS);
  const page = usePoll(() => list(path, wanted, filters), `${wanted} ${filters}`);
  return { items: page?.items, total: page?.total, onMore };
}

/**
 * Polls a path whose failure the user must see. The last value stays beside the error.
 * @param {string} path
 * @param {string} [key] reloads the answer at once when it changes
 * @param {number} [intervalMillis]
 * @returns {{value?: any, error?: Error}}
 */
export function useOutcome(path, key = '', intervalMillis) {
  const value = useRef(undefined);
  /** @type {{value?: any, error?: Error} | undefined} */
  const outcome = usePoll(() => get(path).then(value => ({ value }), error => ({ error })), path + key, intervalMillis);
  value.current = outcome?.value ?? value.current;
  return { value: value.current, error: outcome?.error };
}
