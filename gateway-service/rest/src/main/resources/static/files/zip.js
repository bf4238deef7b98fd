// Packs a folder as `mesh capsule publish` does, byte for byte, because approvals and the reuse of content depend on the bytes.
// The Blob only refers to the files, so the browser streams them from disk. PKWARE's APPNOTE, section 4.3, has the format.

import { sum } from '../format.js';

/** @import { Entry } from './selection.js' */

// An archive that reaches either limit would need ZIP64.
const MAX_BYTES = 0xffff_ffff;
const MAX_ENTRIES = 0xffff;
const HEADERS_BYTES = 30 + 46;
const END_BYTES = 22;
const SIGNATURE = { local: 0x04034b50, central: 0x02014b50, end: 0x06054b50 };
const VERSION_NEEDED = 10;
const MADE_ON_UNIX = 0x0314;
const UTF8_NAMES = 0x0800;
const STORED = 0;
const NOON_OF_2000_01_01 = 0x2821_6000;
const ATTRIBUTES = { file: 0o100644 << 16, folder: 0o40755 << 16 | 0x10 };
const encoder = new TextEncoder();

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, value) => {
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? 0xedb88320 ^ value >>> 1 : value >>> 1;
  return value;
});

/** @param {number} value */
const u16 = value => [value & 0xff, value >>> 8 & 0xff];

/** @param {number} value */
const u32 = value => [...u16(value), ...u16(value >>> 16)];

/**
 * @param {number} crc
 * @param {Uint8Array} bytes
 */
function updateCrc(crc, bytes) {
  for (let at = 0; at < bytes.length; at++) crc = CRC_TABLE[(crc ^ bytes[at]) & 0xff] ^ crc >>> 8;
  return crc;
}

/**
 * @param {File} file
 * @param {(bytes: number) => void} onRead
 */
async function crc32(file, onRead) {
  const reader = file.stream().getReader();
  for (let crc = -1; ;) {
    const { value } = await reader.read().catch(cause => {
      throw new Error(`${file.name} has changed or been removed since it was chosen. Choose the files again.`, { cause });
    });
    if (!value) return ~crc;
    crc = updateCrc(crc, value);
    onRead(value.length);
  }
}

/**
 * @param {Entry} entry
 * @param {number} crc
 * @param {number} offset
 */
function headers({ path, file }, crc, offset) {
  const name = encoder.encode(path);
  const length = u32(file?.size ?? 0);
  const common = [u16(VERSION_NEEDED), u16(UTF8_NAMES), u16(STORED), u32(NOON_OF_2000_01_01), u32(crc), length, length, u16(name.length), u16(0)];
  const attributes = u32(file ? ATTRIBUTES.file : ATTRIBUTES.folder);
  return {
    local: new Uint8Array([u32(SIGNATURE.local), ...common, ...name].flat()),
    central: new Uint8Array([u32(SIGNATURE.central), u16(MADE_ON_UNIX), ...common, u16(0), u16(0), u16(0), attributes, u32(offset), ...name].flat()),
  };
}

/**
 * Returns the length of the archive without reading a file, and refuses an archive that the page cannot write.
 * @param {Entry[]} entries
 */
export function zipLength(entries) {
  const bytes = END_BYTES + sum(entries.map(({ path, file }) => HEADERS_BYTES + 2 * encoder.encode(path).length + (file?.size ?? 0)));
  if (bytes >= MAX_BYTES || entries.length >= MAX_ENTRIES) {
    throw new Error('The page can pack up to 4 GiB in 65,534 files and folders. Choose a ZIP file instead, or use mesh capsule publish.');
  }
  return bytes;
}

/** @param {Entry} entry */
const sortKey = ({ path }) => path.replace(/\/$/, '');

/**
 * @param {Entry[]} entries must have passed zipLength
 * @param {(bytes: number) => void} onRead is called for each piece that was read, and may throw to stop the work
 */
export async function zip(entries, onRead) {
  const parts = [];
  const directory = [];
  let offset = 0;
  for (const entry of entries.toSorted((a, b) => sortKey(a) < sortKey(b) ? -1 : 1)) {
    const { local, central } = headers(entry, entry.file ? await crc32(entry.file, onRead) : 0, offset);
    parts.push(local, entry.file ?? '');
    directory.push(central);
    offset += local.length + (entry.file?.size ?? 0);
  }
  const directoryBytes = sum(directory.map(header => header.length));
  const end = [u32(SIGNATURE.end), u16(0), u16(0), u16(entries.length), u16(entries.length), u32(directoryBytes), u32(offset), u16(0)];
  return new Blob([...parts, ...directory, new Uint8Array(end.flat())]);
}
