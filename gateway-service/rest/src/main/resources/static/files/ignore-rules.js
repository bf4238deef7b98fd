// The patterns of .meshignore files, by the rules of gitignore(5).

import { loadIgnore } from '../libraries.js';

export const IGNORE_FILE = '.meshignore';
const MAX_FILE_BYTES = 1 << 20;

/** @typedef {import('ignore').Ignore} IgnoreRules */

/**
 * Rewrites a folder's pattern so that it applies from the root.
 * @param {string} line
 * @param {string} prefix
 */
function fromRoot(line, prefix) {
  if (!prefix) return line;
  const pattern = line.replace(/^!/, '');
  const anchored = pattern.trimEnd().slice(0, -1).includes('/');
  const folder = prefix.replace(/[[*]/g, '\\$&');
  return `${pattern === line ? '' : '!'}/${folder}${anchored ? pattern.replace(/^\//, '') : `**/${pattern}`}`;
}

/**
 * A file that cannot be understood is an error, since it may protect something.
 * @param {File} file
 * @param {string} prefix its folder, with a slash at the end; empty for the root
 * @param {IgnoreRules} [inherited]
 */
export async function readRules(file, prefix, inherited) {
  if (file.size > MAX_FILE_BYTES) throw new Error(`${prefix}${IGNORE_FILE} has more than 1 MiB; shorten it with wildcards.`);
  const text = new TextDecoder().decode(await file.arrayBuffer());
  if (text.includes('\0') || text.includes('\ufffd')) throw new Error(`${prefix}${IGNORE_FILE} is not UTF-8; save it as UTF-8.`);
  const lines = text.replaceAll('\ufeff', '').split(/[\r\n]+/).filter(line => line.trim() && !line.startsWith('#'));
  const malformed = lines.find(line => /^\.[/\\]|(?<!\\)\[[^\]]*$/.test(line));
  if (malformed) throw new Error(`“${malformed}” in ${prefix}${IGNORE_FILE} can match nothing; write it as in .gitignore.`);
  const ignore = await loadIgnore();
  return ignore({ ignorecase: false, allowRelativePaths: true })
    .add(inherited ?? [])
    .add(lines.map(line => fromRoot(line, prefix).normalize()));
}
