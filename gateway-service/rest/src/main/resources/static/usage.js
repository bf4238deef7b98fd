// What the node takes: traffic over the last hour, fetches, disk; and its settings.

import { List } from './list.js';
import { action, api, byId, facts, made, row, size } from './page.js';

const USES = ['own', 'relayed', 'served', 'other'];
const SAMPLE_MILLIS = 5000;
let loadedAt = -Infinity;

function between(before, after) {
  const [own, relayed, served, all] = ['own', 'relayed', 'served', 'all'].map(use => after[`${use}Bytes`] - before[`${use}Bytes`]);
  return [own, relayed, served, Math.max(0, all - own - relayed - served)];
}

const sum = numbers => numbers.reduce((a, b) => a + b, 0);

/** Stacked areas: each use is drawn together with those below it, the tallest first. */
function showTraffic(samples) {
  if (samples.length < 2) return;
  const steps = samples.slice(1).map((sample, i) => between(samples[i], sample));
  const peak = Math.max(1, ...steps.map(sum));
  const totals = between(samples[0], samples.at(-1));
  USES.forEach((use, layer) => {
    const top = steps.map((step, i) => `V${1 - sum(step.slice(0, layer + 1)) / peak}H${(i + 1) / steps.length}`);
    byId(`area-${use}`).setAttribute('d', `M0 1${top.join('')}V1Z`);
    byId(`total-${use}`).textContent = size(totals[layer]);
  });
  byId('traffic-scale').textContent = `since ${new Date(samples[0].atMillis).toLocaleTimeString()}, in and out; `
    + `peak ${size(1000 * peak / SAMPLE_MILLIS)}/s, now ${size(1000 * sum(steps.at(-1)) / SAMPLE_MILLIS)}/s`;
}

function showStorage({ usedBytes, quotaBytes, freeBytes, freeFloorBytes }) {
  const most = Math.min(quotaBytes || Infinity, usedBytes + Math.max(0, freeBytes - freeFloorBytes));
  Object.assign(byId('storage-bar'), { max: most, value: usedBytes });
  byId('storage').textContent = `${size(usedBytes)} of ${size(most)}; ${size(freeBytes)} free on the disk`;
}

export async function refreshUsage() {
  if (performance.now() - loadedAt < SAMPLE_MILLIS) return;
  loadedAt = performance.now();
  showTraffic((await api('traffic')).items);
  showStorage(await api('storage'));
}

function transferRow({ capsuleId, state, doneBytes, totalBytes, startedAtMillis, endedAtMillis, failure }) {
  const name = capsuleId.slice(0, 8);
  const rate = 1000 * doneBytes / Math.max(1, (endedAtMillis ?? Date.now()) - startedAtMillis);
  return row(new Date(startedAtMillis).toLocaleTimeString(), made('code', name), `${size(doneBytes)} of ${size(totalBytes)}`,
    failure ?? `${size(rate)}/s`, state === 'running' ? [action('Cancel', name, () => api(`capsules/${capsuleId}/fetch`, { method: 'DELETE' }))] : state);
}

const transfers = new List(byId('transfers'), { first: 4, row: transferRow });
transfers.onMore(() => {});

export const showTransfers = items => transfers.show({ items, total: items.length });

byId('settings').parentElement.addEventListener('toggle', async () =>
  byId('settings').replaceChildren(facts((await api('settings')).items.map(({ key, value }) => [key, value]))));
