import { isAdmin, send } from '../api.js';
import { brief, count, date } from '../format.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { closeDialog, showDialog } from '../ui/dialog.js';
import { Facts } from '../ui/facts.js';
import { Table } from '../ui/table.js';

/**
 * Money moves, or a debt goes, only by a second button, beside all that the bill says. Its words may be a peer's.
 * @param {Api.Bill} bill
 * @param {boolean} maySettle
 */
function showBill({ billId, incoming, peer, madeAtMillis, units, amount, currency, method, state, request }, maySettle) {
  const path = `fees/bills/${billId}`;
  const settle = () => (incoming ? send('POST', `${path}/payment`) : send('PUT', `${path}/paid`)).then(() => closeDialog());
  showDialog(incoming ? 'A bill from a peer' : 'A bill of this node', html`
    <${Facts} of=${{
      bill: billId, [incoming ? 'from' : 'to']: peer, made: date(madeAtMillis),
      units: count(units), amount: count(amount), currency, method, state,
    }} />
    <h3>${incoming ? 'How to pay, in the peer’s words' : 'How to pay'}</h3>
    <code class="whole">${request}</code>
    ${maySettle && html`<${Action} label=${incoming ? 'Pay with the wallet program' : 'The money has come'} work=${settle} />`}`);
}

/** @param {{bills: Api.Bill[], wallet: boolean}} props */
export function Bills({ bills, wallet }) {
  /** @param {Api.Bill} bill */
  function row(bill) {
    const party = `${bill.incoming ? 'from' : 'to'} ${brief(bill.peer)}`;
    const maySettle = isAdmin() && bill.state === 'open' && (wallet || !bill.incoming);
    const label = !maySettle ? 'Show' : bill.incoming ? 'Pay…' : 'Mark paid…';
    return html`
      <tr key=${bill.billId}>
        <td>${party}</td><td>${count(bill.amount)} <bdi>${bill.currency}</bdi></td><td>${bill.state}</td>
        <td class="actions"><${Action} readOnly label=${label} about="the bill ${party}" work=${() => showBill(bill, maySettle)} /></td>
      </tr>`;
  }
  return html`<${Table} id="bills" label="Bills" columns=${['Bill', 'Amount', 'State', '']} items=${bills} first=${4} row=${row} />`;
}
