import { count, plural } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { Accounts } from './accounts.js';
import { Bills } from './bills.js';
import { Earnings } from './earnings.js';

const POLL_MILLIS = 3000;

/** @param {Api.Fees} fees */
const policy = ({ enabled, lowestFare, usualFare, ringsClosed }) => enabled
  ? `This node gives priority to circuits that pay fare ${lowestFare} or more. Its own ordinary circuits ${usualFare ? `pay fare ${usualFare}` : 'pay nothing'}. `
    + `Circular debts cancelled since the node started: ${count(ringsClosed)}.`
  : 'Fees are off: this node neither earns nor pays.';

/** @param {Api.Market} market */
function fareTable({ relays, fares, price }) {
  /** @param {Api.Fare} fare */
  const row = fare => html`
    <tr key=${fare.fare}>
      <td>${fare.fare}</td>
      <td>${plural(fare.gigabyteUnits, 'unit')}${price && `, ${count(fare.gigabyteAmount ?? 0)} ${price.currency}`}</td>
      <td>${fare.obstacle ? `goes free: ${fare.obstacle}` : `${fare.relays} of ${relays}`}</td>
    </tr>`;
  return html`
    <${Table} id="fares" label="Market" columns=${['Fare', 'A gigabyte over three nodes', 'Relays that take it']} items=${fares} row=${row} />`;
}

export function Fees() {
  const fees = useAnswer('fees', POLL_MILLIS);
  const market = useAnswer('market', POLL_MILLIS);
  return html`
    <${Panel} id="fees" title="Fees">
      ${fees && html`
        <p>Balance ${plural(fees.balance, 'unit')}. ${policy(fees)}</p>
        <${Earnings} hours=${fees.hours} total=${fees.total} />
        <${Accounts} accounts=${fees.accounts} hasPrice=${Boolean(fees.price)} />
        <${Bills} bills=${fees.bills} wallet=${fees.wallet} />`}
      ${market && fareTable(market)}
    <//>`;
}
