import { Annexes, decodeAttributes, NO_ATTRIBUTES } from './annexes';
import { times } from './bytes';
import { Cache } from './cache';
import { endOf, slice } from './extent';
import type { Snapshot } from './head';
import { type ChunkSource, Packs } from './packs';
import { decodeEntries, decodeExtents, decodeRoot, type Entry, type Page, type PlacedExtent, type Root } from './pages';
import { beyond, compare, parentOf, prefixOf } from './paths';
import { early, readAhead } from './promises';

const CACHED_PAGES = 32;
const PAGES_AHEAD = 8;
/** A folder is listed whole if the pages that hold its own entries have at most this many rows. */
const MAX_WHOLE_ROWS = 6_000;

/** Lists and reads one version. Pages of the index are loaded and checked when they are needed. */
export class Files {
  private readonly entryCache = new Cache<number, Entry[]>(CACHED_PAGES);
  private readonly extentCache = new Cache<Page, PlacedExtent[]>(CACHED_PAGES);
  private readonly extentLoads = new Map<Page, Promise<unknown>>();

  private constructor(readonly root: Root, private readonly packs: Packs, readonly annexes: Annexes) {}

  static async open(snapshot: Snapshot, source: ChunkSource, signal: AbortSignal) {
    const packs = new Packs(source);
    await packs.add(snapshot.root.pack, snapshot.packs[snapshot.packs.length - 1], snapshot.key, endOf(snapshot.root));
    const root = decodeRoot(await packs.read(snapshot.root, signal), snapshot.packs);
    for (const pack of root.packs) await packs.add(pack.number, pack.id, pack.key, pack.bytes);
    return new Files(root, packs, new Annexes(snapshot, packs));
  }

  /** The empty path gives the shared file, or the top folder. */
  async find(path: string, signal: AbortSignal): Promise<Entry | undefined> {
    if (!path) return this.root.singleFile ? this.ceiling('', signal) : { path, kind: 'folder', size: 0, start: 0 };
    const entry = await this.ceiling(path, signal);
    return entry?.path === path ? entry : undefined;
  }

  /** A folder's own entries, from the name `from` on. What its subfolders contain is skipped. */
  async* list(folder: string, from: string, signal: AbortSignal) {
    let entry = await this.ceiling(prefixOf(folder) + from, signal);
    for (; entry?.path.startsWith(prefixOf(folder)); entry = await this.ceiling(beyond(entry.path), signal)) yield entry;
  }

  /** Returns all of a folder's own entries, or nothing if that would take too much of the index. */
  async listWhole(folder: string, signal: AbortSignal) {
    const all = this.root.entryPages;
    const pages = this.pagesBelow(folder).filter(page => {
      const { firstPath } = all[page];
      const subfolder = firstPath.startsWith(prefixOf(folder)) && firstPath.slice(0, firstPath.indexOf('/', prefixOf(folder).length) + 1);
      return !(subfolder && all.at(page + 1)?.firstPath.startsWith(subfolder));
    });
    if (pages.reduce((sum, page) => sum + all[page].rows, 0) > MAX_WHOLE_ROWS) return undefined;
    const found: Entry[] = [];
    for await (const entries of readAhead(pages, PAGES_AHEAD, page => early(this.entries(page, signal)))) {
      found.push(...entries.filter(entry => parentOf(entry.path) === folder));
    }
    return found;
  }

  /** The paths before and after this one in its folder. */
  async neighbours(path: string, signal: AbortSignal) {
    const prefix = prefixOf(parentOf(path));
    const page = lastMatch(this.root.entryPages, it => compare(it.firstPath, path) < 0);
    const before = page < 0 ? undefined : (await this.entries(page, signal)).findLast(it => compare(it.path, path) < 0);
    return [before, await this.ceiling(beyond(path), signal)]
      .map(it => it?.path.startsWith(prefix) ? prefix + it.path.slice(prefix.length).split('/')[0] : undefined);
  }

  /** Of all files below a folder. */
  async sizeOf(folder: Entry, signal: AbortSignal) {
    const next = folder.path ? await this.ceiling(beyond(folder.path), signal) : undefined;
    return (next?.start ?? this.root.contentBytes) - folder.start;
  }

  /** Everything below a folder, in path order. */
  async* walk(folder: string, signal: AbortSignal) {
    const table = await this.annexes.attributePages(this.root.entryPages.length, signal);
    const load = async (page: number) => {
      const [entries, location] = [await this.entries(page, signal), table.at(page)];
      const attributes = location && decodeAttributes(await this.packs.read(location, signal), entries.length);
      return entries.map((entry, row) => ({ ...entry, ...attributes?.[row] ?? NO_ATTRIBUTES }));
    };
    for await (const entries of readAhead(this.pagesBelow(folder), PAGES_AHEAD, page => early(load(page)))) {
      yield* entries.filter(entry => entry.path.startsWith(prefixOf(folder)));
    }
  }

  /** A range of the zone's content, in which each file follows the one before it. */
  read(start: number, length: number, signal: AbortSignal) {
    return this.packs.stream(length ? this.extents(start, start + length, signal) : [], signal);
  }

  private async* extents(start: number, end: number, signal: AbortSignal) {
    for (const page of this.root.extentPages.filter(it => it.end > start && it.start < end)) {
      const rows = await this.extentRows(page, signal);
      for (const row of rows) {
        const from = Math.max(0, start - row.start);
        const to = Math.min(row.extent.length, end - row.start);
        if (from < to) yield slice(row.extent, from, to - from);
      }
    }
  }

  /** All thumbnails of a screen need the same page at once. One fetches it, and another takes over if that one is aborted. */
  private async extentRows(page: Page, signal: AbortSignal) {
    while (this.extentLoads.has(page)) await this.extentLoads.get(page);
    const cached = this.extentCache.get(page);
    if (cached) return cached;
    const load = this.packs.read(page.location, signal).then(bytes => this.extentCache.set(page, decodeExtents(bytes, page)));
    this.extentLoads.set(page, load.catch(() => {}).finally(() => this.extentLoads.delete(page)));
    return load;
  }

  private pagesBelow(folder: string) {
    const first = this.pageOf(folder);
    const end = folder ? this.pageOf(beyond(folder)) + 1 : this.root.entryPages.length;
    return times(end - first, i => first + i);
  }

  private pageOf(path: string) {
    return Math.max(0, lastMatch(this.root.entryPages, page => compare(page.firstPath, path) <= 0));
  }

  private async entries(page: number, signal: AbortSignal) {
    return this.entryCache.get(page)
      ?? this.entryCache.set(page, decodeEntries(await this.packs.read(this.root.entryPages[page].location, signal), this.root, page));
  }

  /** The first entry that does not come before the text. */
  private async ceiling(text: string, signal: AbortSignal) {
    for (let page = this.pageOf(text); page < this.root.entryPages.length; page++) {
      const entries = await this.entries(page, signal);
      const entry = entries.at(lastMatch(entries, it => compare(it.path, text) < 0) + 1);
      if (entry) return entry;
    }
    return undefined;
  }
}

/** Binary search in a list whose matching elements come first; -1 if none matches. */
function lastMatch<T>(sorted: T[], matches: (element: T) => boolean) {
  let low = 0;
  for (let high = sorted.length; low < high;) {
    const middle = low + high >>> 1;
    if (matches(sorted[middle])) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
