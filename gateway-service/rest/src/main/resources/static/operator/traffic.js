import { send } from '../api.js';
import { brief, plural, size, sum, time } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Action } from '../ui/action.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

const SAMPLE_MILLIS = 5000;
const USES = [['own', 'own circuits'], ['relayed', 'relayed for others'], ['served', 'seeded and served'], ['other', 'upkeep']];

/**
 * The bytes of each use.
 * @param {Api.Traffic} before
 * @param {Api.Traffic} after
 */
function between(before, after) {
  const known = [after.ownBytes - before.ownBytes, after.relayedBytes - before.relayedBytes, after.servedBytes - before.servedBytes];
  return [...known, Math.max(0, after.allBytes - before.allBytes - sum(known))];
}

/**
 * Stacked areas: each use is drawn together with those below it, the tallest first.
 * @param {Api.Traffic[]} samples at least two
 */
function chart(samples) {
  const steps = samples.slice(1).map((sample, i) => between(samples[i], sample));
  const peak = Math.max(1, ...steps.map(sum));
  const totals = between(samples[0], samples[steps.length]);
  const [peakRate, rate] = [peak, sum(steps[steps.length - 1])].map(bytes => size(1000 * bytes / SAMPLE_MILLIS));
  const areas = USES.map(([use], layer) => {
    const top = steps.map((step, i) => `V${1 - sum(step.slice(0, layer + 1)) / peak}H${(i + 1) / steps.length}`);
    return html`<path class=${use} d="M0 1${top.join('')}V1Z" />`;
  });
  return html`
    <svg class="chart" viewBox="0 0 1 1" preserveAspectRatio="none" role="img" aria-labelledby="traffic-scale">${areas.reverse()}</svg>
    <ul class="legend">
      ${USES.map(([use, label], layer) => html`<li><i class="dot ${use}" />${label} <b>${size(totals[layer])}</b></li>`)}
      <li id="traffic-scale">since ${time(samples[0].atMillis)}, in and out; peak ${peakRate}/s, now ${rate}/s</li>
    </ul>`;
}

/** @param {Api.Transfer} transfer */
function exchange({ holders, reusedBytes, patchBytes, servedBytes }) {
  return [
    holders.length > 0 && plural(holders.length, 'source'),
    patchBytes > 0 ? `from a patch of ${size(patchBytes)}` : reusedBytes > 0 && `${size(reusedBytes)} reused`,
    servedBytes > 0 && `${size(servedBytes)} served to others`,
  ].filter(Boolean).join(', ');
}

/** @param {Api.Transfer} transfer */
function row(transfer) {
  const { transferId, capsuleId, state, doneBytes, totalBytes, reusedBytes, startedAtMillis, endedAtMillis, failure, failureCode } = transfer;
  const rate = 1000 * Math.max(0, doneBytes - reusedBytes) / Math.max(1, (endedAtMillis ?? Date.now()) - startedAtMillis);
  const cancel = () => send('DELETE', `capsules/${capsuleId}/fetch`);
  return html`
    <tr key=${transferId}>
      <td>${time(startedAtMillis)}</td>
      <td><code>${brief(capsuleId)}</code></td>
      <td>${size(doneBytes)} of ${size(totalBytes)}<div class="quiet">${exchange(transfer)}</div></td>
      <td>${failure ?? `${size(rate)}/s`}</td>
      <td class="actions">${state === 'running' ? html`<${Action} label="Cancel" about=${brief(capsuleId)} work=${cancel} />` : failureCode === 'cancelled' ? 'cancelled' : state}</td>
    </tr>`;
}

/** @param {{transfers: Api.Transfer[]}} props */
export function Traffic({ transfers }) {
  const samples = useAnswer('traffic', SAMPLE_MILLIS)?.items ?? [];
  return html`
    <${Panel} title="Traffic">
      ${samples.length > 1 ? chart(samples) : html`<p class="quiet">Not measured yet.</p>`}
      <${Table} id="transfers" label="Fetches" items=${transfers} first=${4} row=${row} />
    <//>`;
}
