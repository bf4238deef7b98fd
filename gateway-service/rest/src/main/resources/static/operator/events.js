import { apiUrl } from '../api.js';
import { shortenIds, time } from '../format.js';
import { html, useEffect, useState } from '../libraries.js';
import { Panel } from '../ui/panel.js';

const MAX_EVENTS = 60;

/** @param {Api.NodeEvent} event */
function row({ id, type, atMillis, attributes }) {
  const detail = Object.entries(attributes).map(([key, value]) => `${key} ${shortenIds(value)}`).join(', ');
  return html`<li key=${id}><span class="quiet">${time(atMillis)}</span> ${type} <span class="quiet">${detail}</span></li>`;
}

export function Events() {
  const [events, setEvents] = useState(/** @type {Api.NodeEvent[]} */ ([]));
  const [live, setLive] = useState(false);
  useEffect(() => {
    const source = new EventSource(apiUrl('events'));
    source.onopen = () => setLive(true);
    source.onerror = () => setLive(false);
    source.onmessage = ({ data }) => setEvents(earlier => [JSON.parse(data), ...earlier].slice(0, MAX_EVENTS));
    return () => source.close();
  }, []);
  return html`
    <${Panel} title="Events">
      <p id="live" class=${live ? 'state good' : 'state'}>${live ? 'live' : 'not connected'}</p>
      <ol id="events" tabindex="0" aria-label="Events">${events.map(row)}</ol>
    <//>`;
}
