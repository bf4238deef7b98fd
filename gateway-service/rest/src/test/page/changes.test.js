import assert from 'node:assert/strict';
import { test } from 'node:test';
import './globals.js';
import { uploadUnchanged } from '../../main/resources/static/files/changes.js';

/** @param {(request: {onerror: () => void}) => void} onSend plays the browser */
const whenSent = onSend => Reflect.set(globalThis, 'XMLHttpRequest', class {
  upload = {};
  onabort() {}
  onerror() {}
  open() {}
  setRequestHeader() {}
  abort() { this.onabort(); }
  send() { onSend(this); }
});

/** @type {(chosen: string, now: string) => Promise<unknown>} */
function uploadChanged(chosen, now) {
  const file = Object.assign(new File([chosen], 'log'), { stream: () => new Blob([now]).stream() });
  return uploadUnchanged('zones', file, [file]);
}

test('an upload that broke off names a changed file, and no other', async () => {
  whenSent(request => request.onerror());
  await assert.rejects(uploadChanged('a', 'ab'), /log has changed/);
  await assert.rejects(uploadChanged('a', 'a'), /was interrupted/);
});

test('a stalled upload ends if a file has changed', async context => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  whenSent(() => context.mock.timers.runAll());
  await assert.rejects(uploadChanged('a', ''), /log has changed/);
});

test('an empty file that has grown is not sent', async () => {
  whenSent(() => assert.fail());
  await assert.rejects(uploadChanged('', 'a'), /log has changed/);
});
