import { useRef, useState } from '../libraries.js';
import { refresh } from '../polling.js';

/** Work that the user starts: one at a time, with its failure, and cancellable. The page is refreshed after it. */
export function useTask() {
  const running = useRef(/** @type {AbortController | null} */ (null));
  const [state, setState] = useState(/** @type {{busy: boolean, error?: Error, cancelled?: boolean}} */ ({ busy: false }));

  /** @param {(signal: AbortSignal) => unknown} work */
  async function run(work) {
    if (running.current) return;
    const { signal } = running.current = new AbortController();
    setState({ busy: true });
    try {
      await work(signal);
      setState({ busy: false });
    } catch (error) {
      const cancelled = signal.aborted && /** @type {Error} */ (error).name === 'AbortError';
      setState({ busy: false, cancelled, error: cancelled ? undefined : /** @type {Error} */ (error) });
    }
    running.current = null;
    refresh();
  }

  return { ...state, run, cancel: () => running.current?.abort() };
}
