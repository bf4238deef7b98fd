import type { Bytes } from './bytes';

/** Cuts a stream of parts of any size into blocks of the sizes that its user asks for. */
export class BlockReader {
  private rest = new Uint8Array();

  constructor(private readonly parts: { next(): Promise<{ value?: Bytes | void }> }) {}

  /** A new array of exactly that size; throws if the stream ends first. */
  async take(size: number) {
    const block = new Uint8Array(size);
    for (let filled = 0; filled < size;) {
      if (!this.rest.length) {
        const { value } = await this.parts.next();
        if (!value) throw new Error('the stream has ended early');
        this.rest = value;
      }
      const part = this.rest.subarray(0, size - filled);
      block.set(part, filled);
      filled += part.length;
      this.rest = this.rest.subarray(part.length);
    }
    return block;
  }

  async* blocks(totalBytes: number, blockBytes: number) {
    for (let left = totalBytes; left > 0; left -= blockBytes) yield await this.take(Math.min(left, blockBytes));
  }
}
