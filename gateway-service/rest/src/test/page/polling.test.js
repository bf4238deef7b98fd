import assert from 'node:assert/strict';
import { afterEach, beforeEach, mock, test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { hooks } from './globals.js';
import { refresh, usePoll } from '../../main/resources/static/polling.js';

/** @type {{resolve: (value: string) => void, reject: () => void}[]} */
let loads = [];

/** @param {number} millis */
async function pass(millis) {
  await settle();
  mock.timers.tick(millis);
}

beforeEach(() => {
  mock.timers.enable({ apis: ['setTimeout'] });
  Object.assign(globalThis.document, { hidden: false });
  loads = [];
  hooks.values = [];
  usePoll(() => new Promise((resolve, reject) => loads.push({ resolve, reject })), 'key');
});

afterEach(() => {
  hooks.unmount();
  mock.timers.reset();
});

test('a slow node is asked again only two seconds after its answer', async () => {
  await pass(10_000);
  loads[0].resolve('first');
  await pass(1999);
  assert.equal(loads.length, 1);
  await pass(1);
  assert.equal(loads.length, 2);
});

test('an answer that was overtaken is dropped', async () => {
  refresh();
  loads[1].resolve('new');
  loads[0].resolve('old');
  await pass(0);
  assert.deepEqual(hooks.values, ['new']);
});

test('a failure keeps the value, and polling goes on', async () => {
  loads[0].reject();
  await pass(2000);
  assert.deepEqual([hooks.values, loads.length], [[], 2]);
});

test('a hidden tab asks nothing until it is shown', async () => {
  Object.assign(globalThis.document, { hidden: true });
  loads[0].resolve('first');
  await pass(60_000);
  assert.equal(loads.length, 1);
  globalThis.document.dispatchEvent(new Event('visibilitychange'));
  assert.equal(loads.length, 2);
});
