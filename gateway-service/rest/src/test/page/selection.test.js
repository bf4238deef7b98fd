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
const KEY = `AGE-SECRET-KEY-1${'A'.repeat(58)}`;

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

test('secrets are left out by name, parent or content', async () => {
  const { entries, omitted } = await choose([
    file('.ENV'), file('.env.example'), folder('.aws', file('config'), file('credentials')),
    file('notes', KEY), file('program', `\0${KEY}`), folder('passphrase'),
  ]);
  assert.deepEqual(omitted, ['.ENV', '.aws/credentials', 'notes'].map(path => ({ path, reason: SECRET })));
  assert.deepEqual(paths(entries), ['.aws/', '.aws/config', '.env.example', 'passphrase/', 'program']);
});

test('the chosen folder counts as a parent', async () => {
  assert.deepEqual(paths((await choose([folder('.ssh', file('work'), file('work.pub'))])).entries), ['work.pub']);
});

test('secrets can be included, version control cannot', async () => {
  const { entries } = await choose([file('.env'), file('notes', KEY), folder('.git', file('HEAD'))], true);
  assert.deepEqual(paths(entries), ['.env', 'notes']);
});

test('an ignore file that cannot be understood stops the share', async () => {
  await assert.rejects(choose([file('.meshignore', './private')]), /can match nothing/);
  await assert.rejects(choose([file('.meshignore', 'a\0b\0')]), /not UTF-8/);
  await assert.rejects(choose([file('.meshignore', 'a'.repeat(2 ** 20 + 1))]), /more than 1 MiB/);
});

test('what cannot be shared is named', async () => {
  await assert.rejects(choose([file('a'), folder('a')]), /same name/);
  await assert.rejects(choose([file('a\\b')]), /backslash/);
  await assert.rejects(choose([{ name: 'locked', open: () => Promise.reject(new Error()) }]), /cannot read locked/);
});

test('choosing can be cancelled', () =>
  assert.rejects(choose([file('a')], false, AbortSignal.abort()), { name: 'AbortError' }));
