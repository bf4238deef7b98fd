import type { Entry } from '../zone/pages';
import { compare, nameOf } from '../zone/paths';

/**
 * Ignores case and accents, and compares numbers by their value. The ending counts last, so "a.jpg" precedes "a (2).jpg".
 * Intl.Collator is not used, because its first use delays the listing.
 */
const keyOf = ({ kind, path }: Entry) => (kind === 'folder' ? '0' : '1') + nameOf(path)
  .normalize('NFKD').replace(/[\u0300-\u036f]/g, '').toLowerCase()
  .replace(/\.(?=[a-z][a-z0-9]*$)/, '/')
  .replace(/0*(\d+)/g, (_, digits: string) => String(digits.length).padStart(4, '0') + digits);

/** Sorts as people expect: folders come first, and "page 2" comes before "Page 10". */
export const inNaturalOrder = (entries: Entry[]) => entries
  .map(entry => ({ entry, key: keyOf(entry) }))
  .sort((a, b) => compare(a.key, b.key))
  .map(it => it.entry);
