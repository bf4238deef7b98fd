// Brings the node's events to all tabs through one stream. A browser opens only six connections to a node, so a stream in each tab
// would leave none for other requests.

import { apiUrl } from '../api.js';
import { isRoutine } from './event-sentences.js';

/** @typedef {{live: boolean, all: Api.NodeEvent[], notable: Api.NodeEvent[]}} Feed notable events have a list of their own, so that routine ones cannot displace them */
/** @typedef {{live?: boolean, events?: Api.NodeEvent[], joined?: boolean}} News */

const MAX_EVENTS = 60;
const REOPEN_MILLIS = 2000;

/** @type {Feed} */
export const EMPTY_FEED = { live: false, all: [], notable: [] };

/**
 * A gap has the id of the event before it.
 * @param {Api.NodeEvent} event
 */
export const eventKey = ({ id, type, atMillis }) => `${id} ${type} ${atMillis}`;

/**
 * Every new stream repeats the recent events.
 * @param {Api.NodeEvent[]} events
 */
const newest = events => [...new Map(events.map(event => [eventKey(event), event])).values()]
  .sort((a, b) => b.atMillis - a.atMillis || b.id - a.id).slice(0, MAX_EVENTS);

/**
 * Reads the stream until the signal ends it. A browser reconnects by itself after a network error, but not after a proxy's 502.
 * @param {(news: News) => void} tell
 * @param {AbortSignal} signal
 */
async function stream(tell, signal) {
  while (!signal.aborted) {
    const source = new EventSource(apiUrl('events'));
    source.onopen = () => tell({ live: true });
    source.onmessage = ({ data }) => tell({ events: [JSON.parse(data)] });
    await new Promise(resolve => {
      signal.onabort = resolve;
      source.onerror = () => {
        tell({ live: false });
        if (source.readyState === EventSource.CLOSED) setTimeout(resolve, REOPEN_MILLIS);
      };
    });
    source.close();
  }
}

/**
 * The tab that holds the lock reads the stream, and passes it on. A page of another machine has no locks without TLS, and reads its own.
 * @param {Feed} feed is what the page shows already
 * @param {(feed: Feed) => void} onChange
 * @returns {() => void} ends the following
 */
export function followEvents(feed, onChange) {
  // A proxy may serve several nodes below one origin.
  const name = `events ${location.pathname}`;
  const { locks } = navigator;
  const tabs = locks && new BroadcastChannel(name);
  const following = new AbortController();
  const { signal } = following;
  let reading = false;

  /** @param {News} news */
  function take({ live = feed.live, events = [] }) {
    feed = { live, all: newest([...feed.all, ...events]), notable: newest([...feed.notable, ...events.filter(event => !isRoutine(event))]) };
    onChange(feed);
  }

  /** @param {News} news */
  function tell(news) {
    take(news);
    tabs?.postMessage(news);
  }

  function read() {
    if (signal.aborted) return;
    reading = true;
    tell({ live: false });
    return stream(tell, signal);
  }

  take({ live: false });
  if (tabs) {
    tabs.onmessage = (/** @type {{data: News}} */ { data }) => {
      if (!reading) take(data);
      else if (data.joined) tabs.postMessage({ live: feed.live, events: [...feed.notable, ...feed.all] });
    };
    tabs.postMessage({ joined: true });
    locks.request(name, { signal }, read).catch(error => {
      if (!signal.aborted) throw error;
    });
  } else {
    read();
  }
  return () => {
    following.abort();
    tabs?.close();
  };
}
