import { apiUrl } from '../api.js';
import { time } from '../format.js';
import { html, useEffect, useState } from '../libraries.js';
import { Panel } from '../ui/panel.js';
import { eventSentence, isRoutine } from './event-sentences.js';

const MAX_EVENTS = 60;

/** @param {Api.NodeEvent} event */
const row = event => html`<li key=${`${event.id} ${event.type} ${event.atMillis}`}><span class="quiet">${time(event.atMillis)}</span><p title=${event.type}>${eventSentence(event)}</p></li>`;

export function Events() {
  // The notable events have a list of their own, so that routine ones cannot displace them.
  const [all, setAll] = useState(/** @type {Api.NodeEvent[]} */ ([]));
  const [notable, setNotable] = useState(all);
  const [showsAll, setShowsAll] = useState(false);
  const [live, setLive] = useState(false);
  useEffect(() => {
    const source = new EventSource(apiUrl('events'));
    source.onopen = () => setLive(true);
    source.onerror = () => setLive(false);
    source.onmessage = ({ data }) => {
      const event = JSON.parse(data);
      const add = (/** @type {Api.NodeEvent[]} */ earlier) => [event, ...earlier].slice(0, MAX_EVENTS);
      setAll(add);
      if (!isRoutine(event)) setNotable(add);
    };
    return () => source.close();
  }, []);
  const toggle = html`<button type="button" onClick=${() => setShowsAll(!showsAll)}>${showsAll ? 'Hide' : 'Show'} routine events</button>`;
  const shown = showsAll ? all : notable;
  return html`
    <${Panel} title="Events" actions=${toggle}>
      <p id="live" class=${live ? 'state good' : 'state'}>${live ? 'live' : 'not connected'}</p>
      <ol id="events" tabindex="0" aria-label="Events">${shown.map(row)}</ol>
      ${live && shown.length === 0 && html`<p class="quiet">Nothing of note has happened recently.</p>`}
    <//>`;
}
