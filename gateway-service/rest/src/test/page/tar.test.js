import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tar } from '../../main/resources/static/files/tar.js';

test('a plain name takes one header, and content is padded to whole records', async () => {
  const text = await tar([{ path: 'd/' }, { path: 'd/a', file: new File(['x'.repeat(513)], 'a', { lastModified: 9999 }) }]).text();
  assert.equal(text.length, (2 + 2 + 2) * 512);
  assert.deepEqual([text[156], text[512 + 156]], ['5', '0']);
  assert.equal(parseInt(text.slice(512 + 124), 8), 513);
  assert.equal(parseInt(text.slice(512 + 136), 8), 9);
});

test('a pax line states its length in bytes, also where that gains a digit', async () => {
  for (let length = 80; length < 100; length++) {
    const path = `ø${'a'.repeat(length)}`;
    const [line] = (await tar([{ path }]).slice(512).text()).split('\n');
    assert.equal(line, `${new Blob([line]).size + 1} path=${path}`);
  }
});
