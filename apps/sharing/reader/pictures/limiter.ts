/** Runs a limited number of tasks at once, in the order of arrival. A task that is aborted while it waits never starts. */
export class Limiter {
  private readonly waiting = new Set<() => void>();

  constructor(private free: number) {}

  async run<T>(signal: AbortSignal, task: () => Promise<T>) {
    signal.throwIfAborted();
    await new Promise<void>((resolve, reject) => {
      signal.addEventListener('abort', () => this.waiting.delete(resolve) && reject(signal.reason));
      this.waiting.add(resolve);
      this.admit();
    });
    try {
      return await task();
    } finally {
      this.free++;
      this.admit();
    }
  }

  private admit() {
    const [start] = this.waiting;
    if (!start || !this.free) return;
    this.free--;
    this.waiting.delete(start);
    start();
  }
}
