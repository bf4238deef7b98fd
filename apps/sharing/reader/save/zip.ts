// Streams a ZIP archive (APPNOTE 6.3) whose length is known beforehand, so that a browser can tell whether it is complete.
// Content lies in uncompressed DEFLATE blocks: some readers refuse the method STORED if the checksum follows the content.
import { buf as crc32 } from 'crc-32';
import { type Attributes, NO_ATTRIBUTES } from '../zone/annexes';
import { BlockReader } from '../zone/blocks';
import { type Bytes, concat, utf8 } from '../zone/bytes';
import type { Files } from '../zone/files';
import type { Entry } from '../zone/pages';
import { prefixOf } from '../zone/paths';
import { check } from '../zone/refusal';
import { NameMapping } from './names';

const MAX_16 = 0xffff;
const MAX_32 = 0xffff_ffff;
/** The central directory stays in memory until the end. */
const MAX_DIRECTORY_BYTES = 64 << 20;
const BLOCK_HEADER_BYTES = 5;
const DEFLATE = 8;
const UTF8_WITH_DESCRIPTOR = 0x808;
const MADE_ON_UNIX = 0x32d;
const EXTENDED_TIMESTAMP = 0x5455;
const [FIRST_DOS_MILLIS, LAST_DOS_MILLIS] = [new Date(1980, 0, 1).getTime(), new Date(2107, 11, 31).getTime()];
const MODES = { folder: 0o40755, file: 0o100644, executable: 0o100755 };

type Field = [bytes: number, value: number];
interface Member { name: Bytes; mode: number; seconds: number; size: number; stored: number; large: boolean; text?: Bytes }

/**
 * Walks the folder's index once for the length; `parts` walks it again. All entries lie in one folder of that name.
 * An entry without a time of its own gets the time at which the version was signed.
 */
export async function zip(files: Files, folder: Entry, name: string, signedAtMillis: number, signal: AbortSignal) {
  const time = Math.floor(signedAtMillis / 1000);
  const top = new NameMapping().free(name);
  async function* members(): AsyncGenerator<Member> {
    const names = new NameMapping();
    yield memberOf({ ...folder, ...NO_ATTRIBUTES }, top, time);
    for await (const entry of files.walk(folder.path, signal)) {
      yield memberOf(entry, `${top}/${names.next(entry.path.slice(prefixOf(folder.path).length))}`, time);
      check(names.report.length <= MAX_DIRECTORY_BYTES, 'too-many-files');
    }
    if (names.report) {
      const text = utf8(`These names were changed, since not every disk can hold them:\r\n${names.report}`);
      yield { ...memberOf({ kind: 'file', size: text.length, ...NO_ATTRIBUTES }, `${top}/${names.free('RENAMED.txt')}`, time), text };
    }
  }

  let [count, bodyBytes, directoryBytes] = [0, 0, 0];
  for await (const member of members()) {
    count++;
    directoryBytes += directoryRecord(member, 0, bodyBytes).length;
    bodyBytes += lengthOf(member);
    check(directoryBytes <= MAX_DIRECTORY_BYTES, 'too-many-files');
  }
  const end = endRecords(count, directoryBytes, bodyBytes);

  async function* parts() {
    const content = new BlockReader(files.read(folder.start, await files.sizeOf(folder, signal), signal));
    const directory = new Uint8Array(directoryBytes);
    let [offset, filled] = [0, 0];
    for await (const member of members()) {
      const record = directoryRecord(member, yield* write(member, content), offset);
      directory.set(record, filled);
      filled += record.length;
      offset += lengthOf(member);
    }
    yield* [directory, end];
  }
  return { size: bodyBytes + directoryBytes + end.length, parts: parts() };
}

function memberOf({ kind, size, umask, modifiedSeconds }: Pick<Entry, 'kind' | 'size'> & Attributes, path: string, defaultSeconds: number): Member {
  const stored = size + BLOCK_HEADER_BYTES * Math.max(1, Math.ceil(size / MAX_16));
  const name = utf8(kind === 'folder' ? `${path}/` : path);
  return { name, mode: MODES[kind] & ~umask, seconds: modifiedSeconds || defaultSeconds, size, stored, large: stored >= MAX_32 };
}

const lengthOf = (member: Member) => localHeader(member).length + member.stored + descriptor(member, 0).length;

/** Returns the checksum. */
async function* write(member: Member, content: BlockReader) {
  yield localHeader(member);
  let crc = 0;
  let left = member.size;
  do {
    const block = member.text?.subarray(-left).subarray(0, MAX_16) ?? await content.take(Math.min(left, MAX_16));
    left -= block.length;
    crc = crc32(block, crc) >>> 0;
    yield encode([1, left ? 0 : 1], [2, block.length], [2, MAX_16 - block.length]);
    yield block;
  } while (left);
  yield descriptor(member, crc);
  return crc;
}

function localHeader(member: Member) {
  const extra = zip64(member.large ? [0, 0] : []);
  return concat(encode([4, 0x04034b50], ...commonFields({ ...member, size: 0, stored: 0 }, 0, extra)), member.name, extra, timestamp(member.seconds));
}

const descriptor = ({ large, stored, size }: Member, crc: number) => encode([4, 0x08074b50], [4, crc], [large ? 8 : 4, stored], [large ? 8 : 4, size]);

function directoryRecord(member: Member, crc: number, offset: number) {
  const extra = zip64([...member.large ? [member.size, member.stored] : [], ...offset >= MAX_32 ? [offset] : []]);
  const fields = encode([4, 0x02014b50], [2, MADE_ON_UNIX], ...commonFields(member, crc, extra), [8, 0], [2, member.mode], [4, offset]);
  return concat(fields, member.name, extra, timestamp(member.seconds));
}

const commonFields = ({ name, seconds, large, stored, size }: Member, crc: number, extra: Bytes): Field[] => [
  [2, extra.length ? 45 : 20], [2, UTF8_WITH_DESCRIPTOR], [2, DEFLATE], [4, dosTime(seconds)], [4, crc],
  [4, large ? MAX_32 : stored], [4, large ? MAX_32 : size], [2, name.length], [2, extra.length + timestamp(seconds).length],
];

const zip64 = (values: number[]) => values.length ? encode([2, 1], [2, 8 * values.length], ...values.map((it): Field => [8, it])) : encode();

function endRecords(count: number, directoryBytes: number, offset: number) {
  const end = encode([4, 0x06054b50], [4, 0], [2, count], [2, count], [4, directoryBytes], [4, offset], [2, 0]);
  return count < MAX_16 && offset < MAX_32 ? end : concat(
    encode([4, 0x06064b50], [8, 44], [2, MADE_ON_UNIX], [2, 45], [8, 0], [8, count], [8, count], [8, directoryBytes], [8, offset]),
    encode([4, 0x07064b50], [4, 0], [8, offset + directoryBytes], [4, 1]),
    end);
}

/** The DOS time is local and has steps of two seconds. This extra field has the exact time, up to the year 2038. */
const timestamp = (seconds: number) => seconds < 2 ** 31 ? encode([2, EXTENDED_TIMESTAMP], [2, 5], [1, 1], [4, seconds]) : encode();

function dosTime(seconds: number) {
  const at = new Date(Math.min(Math.max(seconds * 1000, FIRST_DOS_MILLIS), LAST_DOS_MILLIS));
  return (at.getFullYear() - 1980 << 25 | at.getMonth() + 1 << 21 | at.getDate() << 16 | at.getHours() << 11 | at.getMinutes() << 5 | at.getSeconds() >> 1) >>> 0;
}

/** Little-endian. A value that does not fit becomes all ones, which refers readers to the ZIP64 record. */
function encode(...fields: Field[]) {
  const bytes = new Uint8Array(fields.reduce((sum, field) => sum + field[0], 0));
  let start = 0;
  for (const [width, value] of fields) {
    let rest = Math.min(value, width === 2 ? MAX_16 : width === 4 ? MAX_32 : Infinity);
    for (let at = start; rest > 0; rest = Math.floor(rest / 256)) bytes[at++] = rest & 0xff;
    start += width;
  }
  return bytes;
}
