// Lets the tests of libs/zone run the reader in Node.js. A command is a line of words, with bytes in hexadecimal digits.
// The answer is "ok RESULT" or "refused CODE".
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { embeddedPreview } from '../pictures/exif';
import { zip } from '../save/zip';
import { inNaturalOrder } from '../view/order';
import { BlockReader } from '../zone/blocks';
import { ByteReader, hex, times, utf8 } from '../zone/bytes';
import { Files } from '../zone/files';
import { acceptHead, decodeHead, readSnapshot, unseal } from '../zone/head';
import { parseLink } from '../zone/link';
import type { ChunkSource } from '../zone/packs';
import type { Entry } from '../zone/pages';
import { verifyChunk } from '../zone/proof';
import { check, Refusal } from '../zone/refusal';
import { verifies } from '../zone/signatures';

const SIGNED_AT_MILLIS = 1_780_000_000_000;

const { signal } = new AbortController();
const bytes = (digits: string) => Uint8Array.from(Buffer.from(digits, 'hex'));
const text = (digits: string) => Buffer.from(digits, 'hex').toString();

let files: Files;
let fetched = 0;

/** Each pack is a file that is named by its id. */
const packsIn = (folder: string): ChunkSource => (pack, first, count) => {
  const whole = readFileSync(`${text(folder)}/${pack}`);
  fetched += count;
  return times(count, async i => new Uint8Array(whole.subarray((first + i) * 65_536, (first + i + 1) * 65_536)));
};

async function find(path: string) {
  const entry = await files.find(text(path), signal);
  check(entry, 'no-such-file');
  return entry;
}

async function sha256(start: number, length: number) {
  const hash = createHash('sha256');
  for await (const part of files.read(start, length, signal)) hash.update(part);
  return hash.digest('hex');
}

async function describe(entries: AsyncIterable<Entry> | Entry[], max = Infinity) {
  const rows = [];
  for await (const it of entries) {
    if (rows.push(`${hex(utf8(it.path))}:${it.kind}:${await sha256(it.start, it.size)}`) === max) break;
  }
  return rows.join();
}

const COMMANDS: Record<string, (...words: string[]) => Promise<unknown>> = {
  async link(fragment) {
    const link = parseLink(text(fragment));
    return `${link.zone} ${link.min.epoch}.${link.min.revision} ${link.to(link.path)}`;
  },
  async head(fragment, encoded, nowMillis, folder) {
    const [link, head] = [parseLink(text(fragment)), decodeHead(bytes(encoded))];
    await acceptHead(head, link, Number(nowMillis), verifies);
    files = await Files.open(await unseal(head, link), packsIn(folder), signal);
  },
  async open(content, folder) {
    const fields = new ByteReader(bytes(content));
    fetched = 0;
    files = await Files.open(readSnapshot(fields.ids(64), fields), packsIn(folder), signal);
  },
  async zip(folder, target) {
    const { size, parts } = await zip(files, await find(folder), 'top', SIGNED_AT_MILLIS, signal);
    await writeFile(text(target), new BlockReader(parts).blocks(size, 1 << 20));
    check((await parts.next()).done, 'trailing-bytes');
  },
  async preview(photo) {
    const whole = bytes(photo);
    const found = await embeddedPreview(async (offset, length) => whole.subarray(offset, offset + length));
    return found ? `${found.width}x${found.height} ${hex(found.jpeg)}` : 'none';
  },
  name: async () => hex(utf8(await files.annexes.folderName(signal))),
  whole: async folder => describe(await files.listWhole(text(folder), signal) ?? []),
  sorted: async () => hex(utf8(inNaturalOrder(await files.listWhole('', signal) ?? []).map(it => it.path).join())),
  walk: folder => describe(files.walk(text(folder), signal)),
  list: (folder, from, max) => describe(files.list(text(folder), text(from), signal), Number(max)),
  read: async (path, offset, length) => sha256((await find(path)).start + Number(offset), Number(length)),
  chunk: async (pack, index, chunk) => (await verifyChunk(pack, Number(index), bytes(chunk))).length,
  fetched: async () => fetched,
};

for await (const line of createInterface(process.stdin)) {
  const [command, ...words] = line.split(' ');
  try {
    console.log(`ok ${await COMMANDS[command](...words)}`);
  } catch (error) {
    console.log(error instanceof Refusal ? `refused ${error.code}` : `failed ${error}`);
  }
}
