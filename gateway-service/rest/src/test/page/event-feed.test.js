import assert from 'node:assert/strict';
import { afterEach, beforeEach, mock, test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import './globals.js';
import { EMPTY_FEED, followEvents } from '../../main/resources/static/operator/event-feed.js';

/** @type {Source[]} */
let sources = [];
/** @type {Set<Channel>} */
const channels = new Set();
/** @type {(() => void)[]} */
let stops = [];

class Source {
  static CLOSED = 2;
  readyState = 0;
  onopen = () => {};
  onerror = () => {};
  /** @type {(message: {data: string}) => void} */
  onmessage = () => {};
  constructor() { sources.push(this); }
  close() { this.readyState = Source.CLOSED; }
  /** @param {number[]} ids */
  deliver(...ids) {
    this.onopen();
    for (const id of ids) this.onmessage({ data: JSON.stringify({ id, type: 'link-up', atMillis: id }) });
  }
}

class Channel {
  /** @type {(message: {data: unknown}) => void} */
  onmessage = () => {};
  constructor() { channels.add(this); }
  close() { channels.delete(this); }
  /** @param {unknown} data */
  postMessage(data) { channels.forEach(other => other === this || other.onmessage({ data })); }
}

/** @param {boolean} hasLocks */
function playBrowser(hasLocks) {
  let holder = Promise.resolve();
  const locks = { request: (/** @type {string} */ _name, /** @type {object} */ _options, /** @type {() => void} */ work) => holder = holder.then(work) };
  Object.defineProperty(globalThis, 'navigator', { value: hasLocks ? { locks } : {}, configurable: true });
  Object.assign(globalThis, { EventSource: Source, BroadcastChannel: Channel });
}

async function openTab() {
  let feed = EMPTY_FEED;
  const close = followEvents(feed, next => { feed = next; });
  stops.push(close);
  await settle();
  return { close, shows: () => `${feed.live ? 'live' : 'off'} ${feed.notable.map(event => event.id)}` };
}

beforeEach(() => {
  mock.timers.enable({ apis: ['setTimeout'] });
  sources = [];
  stops = [];
});

afterEach(() => {
  stops.forEach(stop => stop());
  mock.timers.reset();
});

for (const hasLocks of [true, false]) {
  test(`a stream that a proxy has refused is opened again, and repeats no event (locks: ${hasLocks})`, async () => {
    playBrowser(hasLocks);
    const tab = await openTab();
    sources[0].deliver(1, 2);
    sources[0].close();
    sources[0].onerror();
    assert.equal(tab.shows(), 'off 2,1');
    mock.timers.tick(2000);
    await settle();
    sources[1].deliver(1, 2, 3);
    assert.equal(tab.shows(), 'live 3,2,1');
  });
}

test('tabs share one stream, and another tab takes it over', async () => {
  playBrowser(true);
  const first = await openTab();
  sources[0].deliver(1);
  const [second, third] = [await openTab(), await openTab()];
  sources[0].deliver(2);
  assert.deepEqual([sources.length, second.shows(), third.shows()], [1, 'live 2,1', 'live 2,1']);

  first.close();
  await settle();
  assert.deepEqual([sources.map(source => source.readyState), third.shows()], [[Source.CLOSED, 0], 'off 2,1']);
  sources[1].deliver(2, 3);
  assert.equal(third.shows(), 'live 3,2,1');
});
