import { count, date, sum } from '../format.js';
import { html } from '../libraries.js';

const HOUR_MILLIS = 3_600_000;
const MIN_BARS = 24;
const MAX_BARS = 72;
const BAR_SPANS = new Map([[1, 'each hour'], [6, 'six hours'], [24, 'each day']]);

/** @type {{name: string, colour: string, units: (hour: Api.Earnings) => number}[]} what an hour adds to the balance */
const PARTS = [
  { name: 'relaying', colour: 'relayed', units: hour => hour.relaying },
  { name: 'seeding', colour: 'served', units: hour => hour.seeding },
  { name: 'proofs', colour: 'other', units: hour => hour.proofs },
  { name: 'spent', colour: 'own', units: hour => -hour.spentOnCircuits - hour.spentOnProofs },
];

/** @param {number} millis */
const hourOf = millis => Math.floor(millis / HOUR_MILLIS);

/**
 * One bar for so many hours that all fit; the last holds the present hour.
 * @param {Api.Earnings[]} hours
 */
function barsOf(hours) {
  const last = Math.max(hourOf(Date.now()), ...hours.map(hour => hourOf(hour.fromMillis)));
  const span = last - Math.min(last, ...hours.map(hour => hourOf(hour.fromMillis))) + 1;
  const barHours = [...BAR_SPANS.keys()].find(some => span <= some * MAX_BARS) ?? 24;
  /** @type {Api.Earnings[][]} */
  const bars = Array.from({ length: Math.max(MIN_BARS, Math.ceil(span / barHours)) }, () => []);
  for (const hour of hours) bars[bars.length - 1 - Math.floor((last - hourOf(hour.fromMillis)) / barHours)].push(hour);
  return { bars, barHours, fromMillis: (last + 1 - bars.length * barHours) * HOUR_MILLIS };
}

/**
 * Earnings are stacked above the line and spending below it, on one scale.
 * @param {Api.Earnings[][]} bars
 */
function stack(bars) {
  const edges = bars.map(() => ({ up: 0, down: 0 }));
  const shapes = PARTS.map(part => bars.map((bar, x) => {
    const units = sum(bar.map(part.units));
    const side = units > 0 ? 'up' : 'down';
    edges[x][side] += units;
    return units ? `M${x + .1} ${-edges[x][side]}h.8v${units}h-.8z` : '';
  }).join(''));
  return { shapes, top: Math.max(...edges.map(edge => edge.up)), bottom: Math.max(...edges.map(edge => -edge.down)) };
}

/** @param {{hours: Api.Earnings[], total: Api.Earnings}} props */
export function Earnings({ hours, total }) {
  const { bars, barHours, fromMillis } = barsOf(hours);
  const { shapes, top, bottom } = stack(bars);
  const margin = Math.max(1, top + bottom) / 40;
  const since = date(fromMillis);
  return html`
    ${hours.length === 0 ? html`<p class="quiet">This node has earned and spent nothing in the last 30 days.</p>` : html`
      <svg class="chart" viewBox="0 ${-top - margin} ${bars.length} ${top + bottom + 2 * margin}" preserveAspectRatio="none"
        role="img" aria-labelledby="earnings-scale">
        ${PARTS.map(({ name, colour }, index) => html`<path id="fees-${name}" class=${colour} d=${shapes[index]} />`)}
        <path class="axis" d="M0 0H${bars.length}" />
      </svg>
      <p id="earnings-scale" class="quiet">
        A bar for ${BAR_SPANS.get(barHours)} since ${since}; at most ${count(top)} earned (above the line) and ${count(bottom)} spent.
      </p>`}
    <ul class="legend">
      <li>In all, in units:</li>
      ${PARTS.map(({ name, colour, units }) => html`
        <li><i class="dot ${colour}" />${name} <b>${count(name === 'spent' ? -units(total) : units(total))}</b></li>`)}
    </ul>`;
}
