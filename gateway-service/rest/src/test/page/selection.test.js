import assert from 'node:assert/strict';
import { test } from 'node:test';
import './globals.js';
import { SECRET, select } from '../../main/resources/static/files/selection.js';

/** @import { TreeNode } from '../../main/resources/static/files/tree.js' */

/** @type {(name: string, text?: string) => TreeNode} */
const file = (name, text = '') => ({ name, open: async () => new File([text], name) });
/** @type {(name: string, ...children: TreeNode[]) => TreeNode} */
const folder = (name, ...children) => ({ name, list: async () => children });
/** @param {TreeNode[]} roots */
const choose = (roots, includeSecrets = false, signal = new AbortController().signal) =>
  select(roots, { includeSecrets, signal, onProgress: () => {} });
/** @param {{path: string}[]} entries */
const paths = entries => entries.map(entry => entry.path);

/** @type {string[]} */
const requests = [];

// Plays a node that leaves out private/ by name, and notes by content.
Reflect.set(globalThis, 'XMLHttpRequest', class {
  upload = {};
  status = 200;
  response = {};
  onload() {}
  open() {}
  setRequestHeader() {}
  async send(/** @type {Blob} */ body) {
    const text = await body.text();
    requests.push(text);
    this.response = { leftOut: { 'private/': 'meshignore', '.env': 'secret', ...text.includes('a key') && { notes: 'secret' } } };
    this.onload();
  }
});

test('a folder is shared as its content, depth first and by code point', async () => {
  const names = ['\u{1f600}', '\uff21', 'a.txt', 'B'];
  const { entries } = await choose([folder('site', ...names.map(name => file(name)), folder('a', file('z')))]);
  assert.deepEqual(paths(entries), ['B', 'a/', 'a/z', 'a.txt', '\uff21', '\u{1f600}']);
});

test('only a file that is chosen alone is shared as a file', async () => {
  assert.equal((await choose([file('a')])).single, true);
  assert.equal((await choose([folder('d', file('a'))])).single, false);
  const several = await choose([file('a'), folder('d')]);
  assert.deepEqual([several.single, several.title], [false, 'a and 1 more']);
});

test('the node decides, and what it leaves out by name is not read', async () => {
  const { entries, omitted } = await choose([
    { name: 'private', list: assert.fail }, { name: '.env', open: assert.fail }, file('notes', 'a key'), file('constructor'),
  ]);
  assert.deepEqual(omitted, [{ path: '.env', reason: SECRET }, { path: 'notes', reason: SECRET }, { path: 'private/', reason: 'listed in .meshignore' }]);
  assert.deepEqual(paths(entries), ['constructor']);
});

test('every batch begins with the ignore files that apply to it', async () => {
  const many = Array.from({ length: 300 }, (_, index) => file(`page${index}`));
  const { entries } = await choose([folder('d', ...many, file('.meshignore', 'inner')), file('.meshignore', 'outer')]);
  assert.equal(entries.length, 303);
  const batches = requests.filter(text => text.includes('d/page'));
  assert.equal(batches.length, 6);
  batches.forEach(text => assert.deepEqual(text.match(/outer|inner|page/g)?.slice(0, 3), ['outer', 'inner', 'page']));
});

test('what cannot be shared is named', async () => {
  await assert.rejects(choose([file('a'), folder('a')]), /same name/);
  await assert.rejects(choose([file('a\\b')]), /backslash/);
  await assert.rejects(choose([{ name: 'locked', open: () => Promise.reject(new Error()) }]), /cannot read locked/);
});

test('choosing can be cancelled', () =>
  assert.rejects(choose([file('a')], false, AbortSignal.abort()), { name: 'AbortError' }));
