import { brief, plural, size } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** @param {number} millis */
function span(millis) {
  const seconds = Math.ceil(millis / 1000);
  return seconds < 600 ? `${seconds} s` : seconds < 10_800 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

/** @param {Api.RadioPort} port */
const portRow = port => html`
  <tr>
    <td>${port.name} (${port.address})</td>
    <td>${port.trouble || `${port.framesIn} heard, ${port.framesOut} sent`}</td>
    <td>${port.transmits ? `${span(port.airtimeUsedMillis)} used, ${span(port.airtimeLeftMillis)} left` : 'only listens'}</td>
  </tr>`;

/** @param {Api.Station} station */
const stationRow = ({ onionAddress, heardAgoMillis, port, hearsThisNode }) => html`
  <tr><td><code>${brief(onionAddress)}</code></td><td>${span(heardAgoMillis)} ago on ${port}</td><td>${hearsThisNode ? 'probably' : 'no'}</td></tr>`;

/** @param {Api.AirObject} object */
const objectRow = ({ kind, length, symbols, symbolsNeeded, state, sentence }) => html`
  <tr>
    <td>${kind}, ${size(length)}</td>
    <td>${state === 'receiving'
      ? html`<label><progress max=${symbolsNeeded} value=${symbols} /> ${symbols} of ${plural(symbolsNeeded, 'symbol')}</label>`
      : `${state}: ${sentence}`}</td>
  </tr>`;

/** @param {Api.Broadcast} broadcast */
const broadcastRow = ({ what, port, symbolsSent, leftMillis }) => html`
  <tr><td><code>${brief(what)}</code></td><td>sending on ${port} for another ${span(leftMillis)}; ${plural(symbolsSent, 'symbol')} so far</td></tr>`;

/** Absent on a node without a radio. */
export function Radio() {
  const { ports = [], objects = [], stations, broadcasts } = useAnswer('radio') ?? {};
  return ports.length + objects.length > 0 && html`
    <${Panel} title="Radio">
      <${Table} id="radio-ports" label="Ports" columns=${['Port', 'Frames', 'Airtime of the hour']} items=${ports} row=${portRow} />
      <${Table} id="radio-stations" label="Stations" columns=${['Station', 'Heard', 'Hears this node']} items=${stations} row=${stationRow} />
      <${Table} id="radio-broadcasts" label="Broadcasts" columns=${['Broadcast', 'State']} items=${broadcasts} row=${broadcastRow} />
      <${Table} id="radio-objects" label="Objects" columns=${['Object', 'State']} items=${objects} row=${objectRow} />
    <//>`;
}
