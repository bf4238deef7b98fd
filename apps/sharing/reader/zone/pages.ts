// The root and the pages of the file index, with the checks of docs/spec/zones.md.
import { ByteReader, type Bytes, times } from './bytes';
import { type Extent, readExtent, readIndexExtent } from './extent';
import { compare, decodePath, parentOf, prefixOf } from './paths';
import { check } from './refusal';

const MAX_ROWS = 2 ** 20;
const MAX_CONTENT_BYTES = 2 ** 36;
const KINDS = ['folder', 'file', 'executable'] as const;

/** `start` and `end` are positions in the zone's content, which is all files joined. */
export interface Page { location: Extent; firstPath: string; rows: number; start: number; end: number }
export interface Entry { path: string; kind: typeof KINDS[number]; size: number; start: number }
export interface PlacedExtent { extent: Extent; start: number }
export type Root = ReturnType<typeof decodeRoot>;

const contentBytes = (pages: Page[]) => pages.at(-1)?.end ?? 0;

export function decodeRoot(bytes: Bytes, packIds: string[]) {
  const fields = new ByteReader(bytes);
  const single = fields.u8();
  const packs = packIds.slice(0, -1).map(id => ({ id, number: fields.u8(), key: fields.bytes(32), bytes: fields.u32() }));
  const entryPages = readPages(fields, true);
  const extentPages = readPages(fields, false);
  const entries = entryPages.reduce((sum, page) => sum + page.rows, 0);
  check(single === 0 || (single === 1 && entries === 1), 'bad-entry');
  check(contentBytes(entryPages) === contentBytes(extentPages), 'bad-size');
  fields.finish();
  return { singleFile: single === 1, packs, entryPages, extentPages, entries, contentBytes: contentBytes(entryPages) };
}

function readPages(fields: ByteReader, ofEntries: boolean) {
  let previous: Page | undefined;
  let allRows = 0;
  return times(fields.u16(), (): Page => {
    const location = readIndexExtent(fields);
    const firstPath = ofEntries ? decodePath(fields.variable()) : '';
    const rows = fields.u16();
    const start = previous?.end ?? 0;
    const end = start + fields.u63();
    allRows += rows;
    check(rows > 0 && allRows <= MAX_ROWS && end <= MAX_CONTENT_BYTES, 'bad-size');
    check(!ofEntries || (previous ? compare(previous.firstPath, firstPath) < 0 : !firstPath.includes('/')), 'bad-order');
    previous = { location, firstPath, rows, start, end };
    return previous;
  });
}

export function decodeEntries(bytes: Bytes, root: Root, number: number) {
  const page = root.entryPages[number];
  const next = root.entryPages.at(number + 1);
  const fields = new ByteReader(bytes);
  const entries: Entry[] = [];
  const mayFollow = (path: string, last = entries.at(-1)) => last
    ? compare(last.path, path) < 0 && (last.kind === 'folder' ? prefixOf(last.path) : last.path).startsWith(prefixOf(parentOf(path)))
    : path === page.firstPath;
  let start = page.start;
  while (entries.length < page.rows) {
    const [path, kind, size] = [decodePath(fields.variable()), KINDS.at(fields.u8()), fields.u63()];
    check(kind && (kind === 'folder' ? size === 0 && !root.singleFile : size <= page.end - start), 'bad-entry');
    check(mayFollow(path), 'bad-order');
    entries.push({ path, kind, size, start });
    start += size;
  }
  check(!next || mayFollow(next.firstPath), 'bad-order');
  check(start === page.end, 'bad-size');
  fields.finish();
  return entries;
}

export function decodeExtents(bytes: Bytes, page: Page) {
  const fields = new ByteReader(bytes);
  let end = page.start;
  const extents = times(page.rows, (): PlacedExtent => {
    const row = { extent: readExtent(fields), start: end };
    end += row.extent.length;
    return row;
  });
  check(end === page.end, 'bad-size');
  fields.finish();
  return extents;
}
