import { times } from './bytes';
import { Cache } from './cache';
import { endOf, slice } from './extent';
import type { Snapshot } from './head';
import { type ChunkSource, Packs } from './packs';
import { decodeEntries, decodeExtents, decodeRoot, type Entry, type Page, type PlacedExtent, type Root } from './pages';
import { beyond, compare, parentOf, prefixOf } from './paths';
import { early, readAhead } from './promises';

const CACHED_PAGES = 8;
const PAGES_AHEAD = 4;

/** Lists and reads one version. Pages of the index are loaded and checked when they are needed. */
export class Files {
  private readonly entryCache = new Cache<number, Entry[]>(CACHED_PAGES);
  private readonly extentCache = new Cache<Page, PlacedExtent[]>(CACHED_PAGES);

  private constructor(readonly root: Root, private readonly packs: Packs) {}

  static async open(snapshot: Snapshot, source: ChunkSource, signal: AbortSignal) {
    const packs = new Packs(source);
    await packs.add(snapshot.root.pack, snapshot.packs[snapshot.packs.length - 1], snapshot.key, endOf(snapshot.root));
    const root = decodeRoot(await packs.read(snapshot.root, signal), snapshot.packs);
    for (const pack of root.packs) await packs.add(pack.number, pack.id, pack.key, pack.bytes);
    return new Files(root, packs);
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
    const first = this.pageOf(folder);
    const end = folder ? this.pageOf(beyond(folder)) + 1 : this.root.entryPages.length;
    for await (const entries of readAhead(times(end - first, i => first + i), PAGES_AHEAD, page => early(this.entries(page, signal)))) {
      yield* entries.filter(entry => entry.path.startsWith(prefixOf(folder)));
    }
  }

  /** A range of the zone's content, in which each file follows the one before it. */
  read(start: number, length: number, signal: AbortSignal) {
    return this.packs.stream(length ? this.extents(start, start + length, signal) : [], signal);
  }

  private async* extents(start: number, end: number, signal: AbortSignal) {
    for (const page of this.root.extentPages.filter(it => it.end > start && it.start < end)) {
      const rows = this.extentCache.get(page) ?? this.extentCache.set(page, decodeExtents(await this.packs.read(page.location, signal), page));
      for (const row of rows) {
        const from = Math.max(0, start - row.start);
        const to = Math.min(row.extent.length, end - row.start);
        if (from < to) yield slice(row.extent, from, to - from);
      }
    }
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
