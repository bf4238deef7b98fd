// What the radio hears and says. The section stays hidden on a node that has nothing of the kind.

import { api, byId, made, row, size } from './page.js';

const SHOWN_STATIONS = 20;

function span(millis) {
  const seconds = Math.ceil(millis / 1000);
  return seconds < 600 ? `${seconds} s` : seconds < 10_800 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

function fill(id, rows) {
  byId(id).replaceChildren(...rows);
  byId(id).parentElement.hidden = rows.length === 0;
}

const portRow = port => row(`${port.name} (${port.address})`, port.trouble || `${port.framesIn} heard, ${port.framesOut} sent`,
  port.transmits ? `${span(port.airtimeUsedMillis)} used, ${span(port.airtimeLeftMillis)} left` : 'only listens');

const stationRow = station => row(made('code', station.onionAddress.slice(0, 8)),
  `${span(station.heardAgoMillis)} ago on ${station.port}`, station.hearsThisNode ? 'probably' : 'no');

function objectRow({ kind, length, symbols, symbolsNeeded, state, sentence }) {
  if (state !== 'receiving') return row(`${kind}, ${size(length)}`, `${state}: ${sentence}`);
  const label = made('label', ` ${symbols} of ${symbolsNeeded} symbols`);
  label.prepend(Object.assign(made('progress'), { max: symbolsNeeded, value: symbols }));
  return row(`${kind}, ${size(length)}`, label);
}

const broadcastRow = ({ what, port, symbolsSent, leftMillis }) =>
  row(made('code', what.slice(0, 8)), `sending on ${port} for another ${span(leftMillis)}; ${symbolsSent} symbols so far`);

export async function refreshRadio() {
  const { ports, stations, objects, broadcasts } = await api('radio');
  byId('radio-box').hidden = ports.length + objects.length === 0;
  fill('radio-ports', ports.map(portRow));
  const more = stations.length > SHOWN_STATIONS ? [row(`${stations.length - SHOWN_STATIONS} more`, 'mesh radio lists all', '')] : [];
  fill('radio-stations', [...stations.slice(0, SHOWN_STATIONS).map(stationRow), ...more]);
  fill('radio-objects', [...broadcasts.map(broadcastRow), ...objects.map(objectRow)]);
}
