// Builds a pax archive (POSIX.1-2001) as a Blob that only refers to the files, so that the browser streams them from disk.
// Tar libraries make a stream or a buffer instead, and browsers upload no stream over HTTP/1.1.

const RECORD_BYTES = 512;
const MAX_USTAR_NUMBER = 8 ** 11 - 1;
const USTAR_NAME = /^[ -~]{1,100}$/;
const OFFSET = { name: 0, mode: 100, size: 124, modified: 136, checksum: 148, type: 156, magic: 257, version: 263 };
const TYPE = { file: '0', folder: '5', pax: 'x' };
const encoder = new TextEncoder();

/** @param {number} bytes */
const padding = bytes => new Uint8Array((RECORD_BYTES - bytes % RECORD_BYTES) % RECORD_BYTES);

/**
 * @param {string} name
 * @param {number} bytes
 * @param {string} type
 */
function header(name, bytes, type, modifiedSeconds = 0) {
  const record = new Uint8Array(RECORD_BYTES);
  /** @type {(offset: number, text: string) => unknown} */
  const put = (offset, text) => encoder.encodeInto(text, record.subarray(offset));
  put(OFFSET.name, name);
  put(OFFSET.mode, '0000644');
  put(OFFSET.size, bytes.toString(8).padStart(11, '0'));
  put(OFFSET.modified, modifiedSeconds.toString(8).padStart(11, '0'));
  put(OFFSET.type, type);
  put(OFFSET.magic, 'ustar');
  put(OFFSET.version, '00');
  put(OFFSET.checksum, ' '.repeat(8));
  put(OFFSET.checksum, `${record.reduce((a, b) => a + b, 0).toString(8).padStart(6, '0')}\0`);
  return record;
}

/**
 * A line starts with its length, which counts its own digits.
 * @param {string} field
 */
function paxLine(field) {
  const rest = ` ${field}\n`;
  const bytes = encoder.encode(rest).length;
  return `${bytes + String(bytes + String(bytes).length).length}${rest}`;
}

/** @param {import('./selection.js').Entry} entry */
function headers({ path, file }) {
  const bytes = file?.size ?? 0;
  const type = file ? TYPE.file : TYPE.folder;
  const seconds = Math.min(Math.max(0, Math.floor((file?.lastModified ?? 0) / 1000)), MAX_USTAR_NUMBER);
  if (USTAR_NAME.test(path) && bytes <= MAX_USTAR_NUMBER) return [header(path, bytes, type, seconds)];
  const pax = encoder.encode(paxLine(`path=${path}`) + paxLine(`size=${bytes}`));
  return [header('pax', pax.length, TYPE.pax), pax, padding(pax.length), header('entry', 0, type, seconds)];
}

/** @param {import('./selection.js').Entry[]} entries */
export function tar(entries) {
  const parts = entries.flatMap(entry => [...headers(entry), ...entry.file ? [entry.file, padding(entry.file.size)] : []]);
  return new Blob([...parts, new Uint8Array(2 * RECORD_BYTES)]);
}
