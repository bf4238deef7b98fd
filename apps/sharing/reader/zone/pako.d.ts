// The half of pako that inflates, for which no types are published.
declare module 'pako/lib/inflate.js' {
  export class Inflate {
    constructor(options: { raw: boolean; chunkSize: number });
    readonly strm: { avail_in: number };
    /** Called when `chunkSize` bytes are there, and at the end of the stream. */
    onData(bytes: Uint8Array<ArrayBuffer>): void;
    push(bytes: Uint8Array): boolean;
  }
}
