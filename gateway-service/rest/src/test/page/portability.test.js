import assert from 'node:assert/strict';
import { test } from 'node:test';
import { unportable } from '../../main/resources/static/files/portability.js';

test('only names that some disk cannot hold are listed', () => {
  const fine = ['README', 'a/', 'a/Readme', '\u00e9', 'null.txt', 'holidays~1.jpg', '.profile', '😀'];
  const odd = ['Readme', 'A', 'e\u0301', '10:30.txt', 'a/nul.tar.gz', 'GIT~1', 'dot.', 'a\tb', 'я'.repeat(128), `${'a/'.repeat(400)}b`];
  assert.deepEqual(unportable([...fine, ...odd]), odd);
});
