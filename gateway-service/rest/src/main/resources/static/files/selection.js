// Walks a tree, and asks the node what to leave out: first by name, so that what is excluded is never read, then by content.

import { upload } from '../api.js';
import { count } from '../format.js';
import { tar } from './tar.js';

/** @import { TreeNode } from './tree.js' */
/** @typedef {{path: string, file?: File}} Entry a folder's path ends in a slash */
/** @typedef {{title: string, folderName: string, single: boolean, entries: Entry[], omitted: {path: string, reason: string}[]}} Selection */
/** @typedef {{includeSecrets: boolean, release?: boolean, signal: AbortSignal, onProgress: (entries: number) => void}} Options */
/** @typedef {Options & {selection: Selection, rootName: string}} Walk */
/** @typedef {Entry & {node: TreeNode, ignoreFiles: Entry[], head?: File}} Candidate with the ignore files that apply, outermost first */

export const SECRET = 'may be secret';
export const GIT_IGNORED = 'Git ignores it';
const IGNORE_FILES = ['.gitignore', '.meshignore'];
/** @type {Record<string, string>} */
const REASONS = { git: 'version control', mesh: 'a working folder of mesh', meshignore: 'listed in .meshignore', gitignore: GIT_IGNORED, secret: SECRET };
const MAX_ENTRIES = 100_000;
const BATCH_ENTRIES = 128;
const HEAD_BYTES = 64 * 1024;
const MAX_IGNORE_FILE_BYTES = 1 << 20;
const UNREAD = new File([], '');

/**
 * The node's order: depth first and by code point, whereas the operator < compares UTF-16 units.
 * @param {{path: string}} a
 * @param {{path: string}} b
 */
function byPath({ path: a }, { path: b }) {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  const rank = (/** @type {string} */ path) => path[at] === '/' ? 0 : path.codePointAt(at) ?? -1;
  return rank(a) - rank(b);
}

/** @param {string} path */
const unreadable = path => (/** @type {unknown} */ cause) => {
  throw new Error(`The browser cannot read ${path}. Check its permissions and choose it again, or use the mesh command.`, { cause });
};

/**
 * @param {{open: () => Promise<File>}} node
 * @param {number} maxBytes
 */
async function readHead(node, maxBytes) {
  const file = await node.open();
  return { file, head: new File([await (file.size > maxBytes ? file.slice(0, maxBytes) : file).arrayBuffer()], '') };
}

/**
 * @param {TreeNode[]} children
 * @param {string} prefix
 * @param {Entry[]} inherited
 * @returns {Promise<Candidate[]>}
 */
async function candidatesIn(children, prefix, inherited) {
  const ignoreFiles = [...inherited];
  for (const own of children.filter(node => IGNORE_FILES.includes(node.name))) {
    const path = prefix + own.name;
    if ('open' in own) ignoreFiles.push({ path, file: (await readHead(own, MAX_IGNORE_FILE_BYTES + 1).catch(unreadable(path))).head });
  }
  return children.map(node => ({ node, ignoreFiles, ...'list' in node ? { path: `${prefix}${node.name}/` } : { path: prefix + node.name, head: UNREAD } }));
}

/**
 * Notes what the node leaves out, and returns the rest.
 * @param {Walk} walk
 * @param {Candidate[]} batch
 */
async function accepted({ selection, includeSecrets, release, signal, rootName }, batch) {
  const ignoreFiles = new Map(batch.flatMap(each => each.ignoreFiles).map(entry => [entry.path, entry]));
  const others = batch.filter(({ path }) => !ignoreFiles.has(path)).map(({ path, head }) => ({ path, file: head }));
  const answer = await upload(`selections?includeSecrets=${includeSecrets}${release ? '&release=true' : ''}`, tar([...ignoreFiles.values(), ...others]), { signal, title: rootName });
  const leftOut = new Map(Object.entries(answer.leftOut));
  selection.omitted.push(...batch.filter(({ path }) => leftOut.has(path)).map(({ path }) => ({ path, reason: REASONS[leftOut.get(path)] })));
  return batch.filter(({ path }) => !leftOut.has(path));
}

/** @param {Candidate} candidate */
async function withHead(candidate) {
  const { node, path } = candidate;
  if (node.name.includes('\\')) throw new Error(`${path} has a backslash in its name; rename it.`);
  return 'open' in node ? { ...candidate, ...await readHead(node, HEAD_BYTES).catch(unreadable(path)) } : candidate;
}

/**
 * @param {Walk} walk
 * @param {TreeNode[]} children of the root
 */
async function addTree(walk, children) {
  const { entries, omitted } = walk.selection;
  const waiting = await candidatesIn(children, '', []);
  while (waiting.length > 0) {
    const byName = await accepted(walk, waiting.splice(-BATCH_ENTRIES));
    for (const { node, path, file, ignoreFiles } of await accepted(walk, await Promise.all(byName.map(withHead)))) {
      entries.push({ path, file });
      if ('list' in node) (await candidatesIn(await node.list().catch(unreadable(path)), path, ignoreFiles)).forEach(each => waiting.push(each));
    }
    if (entries.length > MAX_ENTRIES) throw new Error(`A link holds up to ${count(MAX_ENTRIES)} files and folders; share a part, or an archive.`);
    walk.onProgress(entries.length);
  }
  entries.sort(byPath);
  omitted.sort(byPath);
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
  const selection = { title, folderName: alone && 'list' in first ? first.name : '', single: alone && 'open' in first, entries: [], omitted: [] };
  const children = alone && 'list' in first ? await first.list().catch(unreadable(first.name)) : roots;
  await addTree({ ...options, selection, rootName: selection.folderName }, children);
  options.signal.throwIfAborted();
  return selection;
}
