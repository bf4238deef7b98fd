import { apiUrl } from '../api.js';
import { time } from '../format.js';
import { html, useEffect, useState } from '../libraries.js';
import { Panel } from '../ui/panel.js';
import { eventSentence, isRoutine } from './event-sentences.js';

/** @typedef {Api.NodeEvent & {text: string}} WordedEvent */

const MAX_EVENTS = 60;

/** @param {WordedEvent} event */
const row = ({ id, type, atMillis, text }) => html`<li key=${id}><span class="quiet">${time(atMillis)}</span><p title=${type}>${text}</p></li>`;

export function Events() {
  // The notable events have a list of their own, so that routine ones cannot displace them.
  const [all, setAll] = useState(/** @type {WordedEvent[]} */ ([]));
  const [notable, setNotable] = useState(all);
  const [showsAll, setShowsAll] = useState(false);
  const [live, setLive] = useState(false);
  useEffect(() => {
    const source = new EventSource(apiUrl('events'));
    source.onopen = () => setLive(true);
    source.onerror = () => setLive(false);
    source.onmessage = ({ data }) => {
      const event = JSON.parse(data);
      const add = (/** @type {WordedEvent[]} */ earlier) => [{ ...event, text: eventSentence(event) }, ...earlier].slice(0, MAX_EVENTS);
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
