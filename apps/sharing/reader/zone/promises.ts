/** For work that starts ahead of its use: its failure counts only if somebody awaits it. */
export function early<T>(promise: Promise<T>) {
  promise.catch(() => {});
  return promise;
}

export const sleep = (millis: number) => new Promise<void>(resolve => setTimeout(resolve, millis));

/** Starts `count` results before the one that is being used. */
export async function* readAhead<T, R>(items: AsyncIterable<T> | Iterable<T>, count: number, start: (item: T) => R) {
  const started: R[] = [];
  for await (const item of items) {
    if (started.push(start(item)) > count) yield* started.splice(0, 1);
  }
  yield* started;
}
