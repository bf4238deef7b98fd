import type { Share } from '../mirror/share';
import { Thumbnails } from '../pictures/thumbnails';
import { Cache } from '../zone/cache';
import { title } from './format';

const REMEMBERED_FOLDERS = 100;

/** Where the visitor was in a folder. */
export interface Place {
  /** In a folder that is shown in pages, these are the first names of the pages that led to this one. */
  starts: string[];
  scrollY: number;
  /** The path of the entry that the visitor looked at last. */
  opened?: string;
}

/** Adds what the page remembers while the visitor moves through a share. */
export function visitOf(share: Share) {
  const places = new Cache<string, Place>(REMEMBERED_FOLDERS);
  return {
    ...share,
    thumbnails: new Thumbnails(share.files),
    placeOf: (folder: string) => places.get(folder) ?? places.set(folder, { starts: [], scrollY: 0 }),
    titleOf: (path: string) => title(path || share.folderName),
  };
}

export type Visit = ReturnType<typeof visitOf>;
