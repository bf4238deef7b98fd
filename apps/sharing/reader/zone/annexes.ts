// Reads what lies before the index root: the files' times and modes, and the folder's name (docs/spec/zones.md).
import { ByteReader, type Bytes, equal, times } from './bytes';
import { derive } from './crypto';
import { type Extent, readIndexExtent } from './extent';
import type { Snapshot } from './head';
import type { Packs } from './packs';
import { decodePath } from './paths';
import { check } from './refusal';

const MARKER_BYTES = 16;
const TRAILER_BYTES = 4 + MARKER_BYTES;
const MAX_TABLE_BYTES = 2 << 20;
const MAX_NAME_BYTES = 1_024;
const MAX_SECONDS = 253_402_300_799;
const UMASKS = [0, 0o007, 0o077];

/** The time is 0 if none was recorded. The umask has the permissions that the entry must not get. */
export interface Attributes { umask: number; modifiedSeconds: number }

export const NO_ATTRIBUTES: Attributes = { umask: 0, modifiedSeconds: 0 };

export class Annexes {
  constructor(private readonly snapshot: Snapshot, private readonly packs: Packs) {}

  /** Returns the empty text if the version records no name. */
  async folderName(signal: AbortSignal) {
    const body = await this.find('zone-folder-name', await this.findTable(signal) ?? this.snapshot.root, MAX_NAME_BYTES, signal);
    const name = body ? decodePath(await this.packs.read(body, signal)) : '';
    check(!name.includes('/'), 'bad-path');
    return name;
  }

  /** Returns, for each page of entries, where its attributes are. */
  async attributePages(count: number, signal: AbortSignal) {
    const body = await this.findTable(signal);
    if (!body) return [];
    const fields = new ByteReader(await this.packs.read(body, signal));
    const pages = times(count, () => {
      const present = fields.u8();
      check(present <= 1, 'bad-attributes');
      return present ? readIndexExtent(fields) : undefined;
    });
    fields.finish();
    return pages;
  }

  private findTable(signal: AbortSignal) {
    return this.find('zone-attributes', this.snapshot.root, MAX_TABLE_BYTES, signal);
  }

  private async find(purpose: string, following: Extent, maxBytes: number, signal: AbortSignal) {
    const plain = (offset: number, length: number): Extent => ({ pack: following.pack, offset, length, deflated: 0, inflated: 0, skip: 0 });
    const end = following.offset - TRAILER_BYTES;
    if (end < 0) return undefined;
    const trailer = new ByteReader(await this.packs.read(plain(end, TRAILER_BYTES), signal));
    const length = trailer.u32();
    if (!equal(trailer.bytes(MARKER_BYTES), derive(purpose, this.snapshot.key).subarray(0, MARKER_BYTES))) return undefined;
    check(length <= Math.min(end, maxBytes), 'bad-attributes');
    return plain(end - length, length);
  }
}

export function decodeAttributes(bytes: Bytes, rows: number) {
  const fields = new ByteReader(bytes);
  const all = times(rows, (): Attributes => {
    const [umask, modifiedSeconds] = [UMASKS.at(fields.u8()), fields.u63()];
    check(umask !== undefined && modifiedSeconds <= MAX_SECONDS, 'bad-attributes');
    // Only followers need the content tag.
    fields.bytes(8);
    return { umask, modifiedSeconds };
  });
  fields.finish();
  return all;
}
