import { time } from '../format.js';
import { html, useEffect, useState } from '../libraries.js';
import { Panel } from '../ui/panel.js';
import { EMPTY_FEED, eventKey, followEvents } from './event-feed.js';
import { eventSentence } from './event-sentences.js';

/** @param {Api.NodeEvent} event */
const row = event => html`<li key=${eventKey(event)}><span class="quiet">${time(event.atMillis)}</span><p title=${event.type}>${eventSentence(event)}</p></li>`;

function useVisible() {
  const [visible, setVisible] = useState(!document.hidden);
  useEffect(() => {
    const update = () => setVisible(!document.hidden);
    document.addEventListener('visibilitychange', update);
    update();
    return () => document.removeEventListener('visibilitychange', update);
  }, []);
  return visible;
}

/**
 * The stream of a frozen node stays open, so the page ends it, and opens another when the node answers again.
 * A hidden tab gives the stream up, because the browser may suspend that tab.
 * @param {{answers: boolean}} props
 */
export function Events({ answers }) {
  const [feed, setFeed] = useState(EMPTY_FEED);
  const [showsAll, setShowsAll] = useState(false);
  const follows = useVisible() && answers;
  useEffect(() => follows ? followEvents(feed, setFeed) : undefined, [follows]);
  const { all, notable } = feed;
  const live = follows && feed.live;
  const toggle = html`<button type="button" onClick=${() => setShowsAll(!showsAll)}>${showsAll ? 'Hide' : 'Show'} routine events</button>`;
  const shown = showsAll ? all : notable;
  return html`
    <${Panel} title="Events" actions=${toggle}>
      <p id="live" class=${live ? 'state good' : 'state'}>${live ? 'live' : 'not connected'}</p>
      <ol id="events" tabindex="0" aria-label="Events">${shown.map(row)}</ol>
      ${live && shown.length === 0 && html`<p class="quiet">Nothing of note has happened recently.</p>`}
    <//>`;
}
