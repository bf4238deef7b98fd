// What the node earns and spends, who owes whom, what priority costs, and bills. A bill's words are a peer's.

import { List } from './list.js';
import { action, api, byId, facts, made, post, row, showDetails } from './page.js';

const REFRESH_MILLIS = 3000;
const HOUR_MILLIS = 3_600_000;
const LEAST_BARS = 24;
const MOST_BARS = 72;
const SMALLEST_BILL_UNITS = 1024;
/** What an hour adds to the balance, by the name of its shape in the picture. */
const PARTS = {
  relaying: hour => hour.relaying, seeding: hour => hour.seeding, proofs: hour => hour.proofs,
  spent: hour => -hour.spentOnCircuits - hour.spentOnProofs,
};
let loadedAt = -Infinity;

const count = number => (number + 0).toLocaleString('en');
const brief = address => address.slice(0, 8);

/** One bar for so many hours that all fit; the last holds the present hour. */
function barsOf(hours) {
  const hourOf = millis => Math.floor(millis / HOUR_MILLIS);
  const last = Math.max(hourOf(Date.now()), ...hours.map(hour => hourOf(hour.fromMillis)));
  const span = last - Math.min(last, ...hours.map(hour => hourOf(hour.fromMillis))) + 1;
  const each = [1, 6].find(some => span <= some * MOST_BARS) ?? 24;
  const bars = Array.from({ length: Math.max(LEAST_BARS, Math.ceil(span / each)) }, () => []);
  for (const hour of hours) bars.at(-1 - Math.floor((last - hourOf(hour.fromMillis)) / each)).push(hour);
  return { bars, each, fromMillis: (last + 1 - bars.length * each) * HOUR_MILLIS };
}

/** Earnings are stacked above the line, spending below it, on one scale. */
export function showEarnings({ hours, total }) {
  const { bars, each, fromMillis } = barsOf(hours);
  const edges = bars.map(() => ({ up: 0, down: 0 }));
  for (const [name, of] of Object.entries(PARTS)) {
    byId(`fees-${name}`).setAttribute('d', bars.map((bar, x) => {
      const units = bar.reduce((sum, hour) => sum + of(hour), 0), side = units > 0 ? 'up' : 'down';
      edges[x][side] += units;
      return units ? `M${x + .1} ${-edges[x][side]}h.8v${units}h-.8z` : '';
    }).join(''));
    byId(`total-${name}`).textContent = count(name === 'spent' ? -of(total) : of(total));
  }
  const top = Math.max(...edges.map(edge => edge.up)), bottom = Math.max(...edges.map(edge => -edge.down));
  const margin = Math.max(1, top + bottom) / 40;
  byId('earnings').setAttribute('viewBox', `0 ${-top - margin} ${bars.length} ${top + bottom + 2 * margin}`);
  byId('earnings-zero').setAttribute('d', `M0 0H${bars.length}`);
  const since = new Date(fromMillis).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' });
  byId('earnings-scale').textContent = hours.length === 0 ? 'nothing earned or spent in 30 days'
    : `a bar for ${{ 1: 'each hour', 6: 'six hours', 24: 'each day' }[each]} since ${since}; `
      + `at most ${count(top)} earned (above the line) and ${count(bottom)} spent`;
}

async function change(call) {
  await call;
  byId('details').close();
  loadedAt = -Infinity;
  await refreshFees();
}

function accountRow({ peer, balance, creditGiven, creditGot, billable }) {
  const owes = balance >= 0, credit = owes ? creditGiven : creditGot;
  const used = Object.assign(made('meter'), {
    max: Math.max(1, credit), value: Math.abs(balance), title: `of a credit of ${count(credit)}`, ariaLabel: `of a credit of ${count(credit)}`,
  });
  return row(made('code', brief(peer)), balance ? `${owes ? 'owes' : 'is owed'} ${count(Math.abs(balance))}` : 'even', used,
    [billable ? action('Bill', brief(peer), () => change(post('fees/bills', { peer }))) : '']);
}

/** Money moves, or a debt goes, only by a second button, beside all that the bill says. */
function showBill(bill) {
  const path = `fees/bills/${bill.billId}`;
  showDetails(bill.incoming ? 'A bill from a peer' : 'A bill of this node',
    facts([['bill', bill.billId], [bill.incoming ? 'from' : 'to', bill.peer], ['made', new Date(bill.madeAtMillis).toLocaleString()],
      ['units', count(bill.units)], ['amount', count(bill.amount)], ['currency', bill.currency], ['method', bill.method], ['state', bill.state]]),
    made('h3', bill.incoming ? 'How to pay, in the peer’s words' : 'How to pay'), made('code', bill.request, 'whole'),
    bill.deed === 'Pay' ? action('Pay', 'with the wallet program', () => change(api(`${path}/payment`, { method: 'POST' })))
      : bill.deed ? action('The money has come', 'for this bill', () => change(api(`${path}/paid`, { method: 'PUT' }))) : '');
}

function billRow(bill) {
  const amount = made('span', `${count(bill.amount)} `);
  amount.append(made('bdi', bill.currency));
  const about = `${bill.incoming ? 'from' : 'to'} ${brief(bill.peer)}`;
  return row(about, amount, bill.state, [action(bill.deed ? `${bill.deed}…` : 'Show', `the bill ${about}`, () => showBill(bill))]);
}

const accounts = new List(byId('accounts'), { first: 6, row: accountRow });
const bills = new List(byId('bills'), { first: 4, row: billRow });
for (const list of [accounts, bills]) list.onMore(() => { loadedAt = -Infinity; });

function showFees(fees) {
  byId('fees-now').textContent = `Balance ${count(fees.balance)} units. ` + (fees.enabled
    ? `This node gives priority from fare ${fees.lowestFare}; its ordinary circuits ${fees.usualFare ? `pay fare ${fees.usualFare}` : 'go free'}. `
      + `Clearing loops closed since the start: ${count(fees.ringsClosed)}.`
    : 'Fees are off: this node neither earns nor pays.');
  showEarnings(fees);
  const fill = (list, id, items) => {
    byId(id).parentElement.hidden = items.length === 0;
    list.show({ items, total: items.length });
  };
  fill(accounts, 'accounts', fees.accounts.filter(account => account.balance).map(account =>
    ({ ...account, billable: !!fees.price && account.linked && account.balance >= SMALLEST_BILL_UNITS })));
  fill(bills, 'bills', fees.bills.map(bill =>
    ({ ...bill, deed: bill.state !== 'open' ? '' : !bill.incoming ? 'Mark paid' : fees.wallet ? 'Pay' : '' })));
}

function showMarket({ relays, fares, price }) {
  byId('fares').replaceChildren(...fares.map(fare => row(String(fare.fare),
    `${count(fare.gigabyteUnits)} units${price ? `, ${count(fare.gigabyteAmount)} ${price.currency}` : ''}`,
    fare.obstacle ? `goes free: ${fare.obstacle}` : `${fare.relays} of ${relays}`)));
}

export async function refreshFees() {
  if (performance.now() - loadedAt < REFRESH_MILLIS) return;
  loadedAt = performance.now();
  await Promise.allSettled([api('fees').then(showFees), api('market').then(showMarket)]);
}
