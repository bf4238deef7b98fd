import { useLayoutEffect, useMemo, useState } from 'preact/hooks';

interface Outcome<T> { value?: T; error?: unknown }

/** Starts the work at once, and anew when an input changes. Its signal aborts when the result is no longer shown. */
export function useTask<T>(work: (signal: AbortSignal) => Promise<T>, inputs: unknown[]): Outcome<T> {
  const run = useMemo(() => new AbortController(), inputs);
  const [last, setLast] = useState<Outcome<T> & { run?: AbortController }>({});
  useLayoutEffect(() => {
    const show = (outcome: Outcome<T>) => run.signal.aborted || setLast({ ...outcome, run });
    work(run.signal).then(value => show({ value }), error => show({ error }));
    return () => run.abort();
  }, [run]);
  return last.run === run ? last : {};
}
