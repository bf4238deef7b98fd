import { type Bytes, utf8 } from './bytes';
import { check } from './refusal';

const MAX_BYTES = 4_095;
const SLASH = 47;
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export function decodePath(bytes: Bytes) {
  let path = '';
  try {
    path = decoder.decode(bytes);
  } catch {
    // The empty path is refused below.
  }
  check(bytes.length <= MAX_BYTES && !/[\\\0]|\/\.{0,2}\//.test(`/${path}/`), 'bad-path');
  return path;
}

/** A percent sign without two hexadecimal digits stands for itself. */
export function unescapePath(escaped: string) {
  const parts = escaped.split(/%([0-9a-f]{2})/i);
  return decodePath(Uint8Array.from(parts.flatMap((part, i) => i % 2 ? [parseInt(part, 16)] : [...utf8(part)])));
}

/** Also escapes what would be taken for punctuation after a link. */
export const escapePath = (path: string) => encodeURIComponent(path)
  .replaceAll('%2F', '/')
  .replace(/[!'()*]|\.$/g, sign => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);

const rank = (codePoint = 0) => codePoint === SLASH ? 0 : codePoint;

/** By code point, with the slash lowest. */
export function compare(a: string, b: string) {
  for (let i = 0; i < a.length && i < b.length; i++) {
    if (a[i] !== b[i]) return rank(a.codePointAt(i)) - rank(b.codePointAt(i));
  }
  return a.length - b.length;
}

export const nameOf = (path: string) => path.slice(path.lastIndexOf('/') + 1);

export const parentOf = (path: string) => path.slice(0, Math.max(0, path.lastIndexOf('/')));

/** What all paths within a folder begin with. */
export const prefixOf = (folder: string) => folder && `${folder}/`;

/** The lowest text above a path and all that it contains. */
export const beyond = (path: string) => `${path}\x01`;
