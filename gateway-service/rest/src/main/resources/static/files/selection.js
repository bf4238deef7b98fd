// Chooses what of a tree is shared, in the order that the node takes.

import { count } from '../format.js';
import { IGNORE_FILE, readRules } from './ignore-rules.js';
import { hasSecretName, isPrivateKey } from './secrets.js';

/** @import { TreeNode } from './tree.js' */
/** @import { IgnoreRules } from './ignore-rules.js' */
/** @typedef {{path: string, file?: File}} Entry a folder's path ends in a slash */
/** @typedef {{title: string, single: boolean, entries: Entry[], omitted: {path: string, reason: string}[]}} Selection */
/** @typedef {{includeSecrets: boolean, signal: AbortSignal, onProgress: (entries: number) => void}} Options */
/** @typedef {Options & {selection: Selection, rootName: string}} Walk */

export const SECRET = 'may be secret';
const MAX_ENTRIES = 100_000;
const PARALLEL_READS = 32;

/**
 * By code point; the operator < compares UTF-16 units.
 * @param {TreeNode} a
 * @param {TreeNode} b
 */
function byName({ name: a }, { name: b }) {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}

/** @param {string} path */
const unreadable = path => (/** @type {unknown} */ cause) => {
  throw new Error(`The browser cannot read ${path}. Check its permissions, or use mesh share.`, { cause });
};

/**
 * @param {Walk} walk
 * @param {TreeNode} node
 * @param {string} prefix
 * @param {IgnoreRules} [rules]
 * @returns {Promise<Entry & {reason?: string}>} with a reason if it is left out
 */
async function inspect({ includeSecrets, rootName }, node, prefix, rules) {
  const folder = 'list' in node;
  const path = prefix + node.name + (folder ? '/' : '');
  if (node.name === '.git') return { path, reason: 'version control' };
  if (/^\.mesh-(get|follow|scratch)-[0-9a-f]+$/.test(node.name)) return { path, reason: 'a working folder of mesh' };
  if (rules?.ignores(path.normalize())) return { path, reason: `listed in ${IGNORE_FILE}` };
  if (!includeSecrets && hasSecretName(`${rootName}/${prefix}${node.name}`, folder)) return { path, reason: SECRET };
  if (node.name.includes('\\')) throw new Error(`${path} has a backslash in its name; rename it.`);
  if (folder) return { path };
  const file = await node.open().catch(unreadable(path));
  return await isPrivateKey(file).catch(unreadable(path)) && !includeSecrets ? { path, reason: SECRET } : { path, file };
}

/**
 * @param {Walk} walk
 * @param {TreeNode[]} children
 * @param {string} prefix
 * @param {IgnoreRules} [inherited]
 */
async function addFolder(walk, children, prefix, inherited) {
  const { entries, omitted } = walk.selection;
  const own = children.find(node => node.name === IGNORE_FILE);
  const rules = own && 'open' in own ? await readRules(await own.open(), prefix, inherited) : inherited;
  const sorted = children.toSorted(byName);
  for (let from = 0; from < sorted.length; from += PARALLEL_READS) {
    const batch = sorted.slice(from, from + PARALLEL_READS);
    const found = await Promise.all(batch.map(node => inspect(walk, node, prefix, rules)));
    walk.signal.throwIfAborted();
    for (const [index, node] of batch.entries()) {
      const { path, file, reason } = found[index];
      if (reason) omitted.push({ path, reason }); else entries.push({ path, file });
      if (!reason && 'list' in node) await addFolder(walk, await node.list().catch(unreadable(path)), path, rules);
    }
    if (entries.length > MAX_ENTRIES) throw new Error(`A link holds up to ${count(MAX_ENTRIES)} files and folders; share a part, or an archive.`);
    walk.onProgress(entries.length);
  }
}

/**
 * One folder is shared as its content, one file as a file, and several things as a folder that holds them.
 * @param {TreeNode[]} roots at least one
 * @param {Options} options
 */
export async function select(roots, options) {
  if (new Set(roots.map(node => node.name)).size < roots.length) throw new Error('Two of these have the same name; rename one.');
  const [first] = roots;
  const alone = roots.length === 1;
  const title = alone ? first.name : `${first.name} and ${count(roots.length - 1)} more`;
  /** @type {Selection} */
  const selection = { title, single: alone && 'open' in first, entries: [], omitted: [] };
  const children = alone && 'list' in first ? await first.list().catch(unreadable(first.name)) : roots;
  await addFolder({ ...options, selection, rootName: children === roots ? '' : first.name }, children, '');
  return selection;
}
