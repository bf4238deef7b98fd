import { bytesToHex } from '@noble/hashes/utils.js';
import { check } from './refusal';

export { bytesToHex as hex, concatBytes as concat, utf8ToBytes as utf8 } from '@noble/hashes/utils.js';

export type Bytes = Uint8Array<ArrayBuffer>;

export const equal = (a: Uint8Array, b: Uint8Array) => a.length === b.length && a.every((byte, i) => byte === b[i]);

export const times = <T>(count: number, make: (index: number) => T) => Array.from({ length: count }, (_, index) => make(index));

/** Reads the big-endian fields of the specification. */
export class ByteReader {
  position = 0;

  constructor(private readonly source: Bytes) {}

  get remaining() {
    return this.source.length - this.position;
  }

  bytes(count: number) {
    check(count >= 0 && count <= this.remaining, 'truncated');
    return this.source.subarray(this.position, this.position += count);
  }

  u8 = () => this.number(1);
  u16 = () => this.number(2);
  u32 = () => this.number(4);

  /** Rounded above 2^53, which is beyond every valid size. */
  u63() {
    const high = this.u32();
    check(high < 2 ** 31, 'number-too-large');
    return high * 2 ** 32 + this.u32();
  }

  variable() {
    return this.bytes(this.u16());
  }

  /** In hexadecimal digits. */
  ids(max: number) {
    const ids = times(this.u8(), () => bytesToHex(this.bytes(32)));
    check(ids.length <= max && new Set(ids).size === ids.length, 'bad-head');
    return ids;
  }

  finish() {
    check(this.remaining === 0, 'trailing-bytes');
  }

  private number(bytes: number) {
    return this.bytes(bytes).reduce((value, byte) => value * 256 + byte, 0);
  }
}
