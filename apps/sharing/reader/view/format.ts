import { nameOf } from '../zone/paths';

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'];

export function size(bytes: number) {
  let unit = 0;
  for (; bytes >= 999.5 && unit < UNITS.length - 1; unit++) bytes /= 1000;
  return `${Number(bytes.toPrecision(3))} ${UNITS[unit]}`;
}

export const plural = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Not by Intl, whose first use delays the listing. */
export function day(millis: number) {
  const date = new Date(millis);
  return `${date.getDate()} ${date.toDateString().slice(4, 7)}, ${date.toTimeString().slice(0, 5)}`;
}

/** Without control characters, and without those that would make "gpj.exe" read as "exe.jpg". */
export const title = (path: string) => nameOf(path).replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, '\ufffd') || 'Shared files';
