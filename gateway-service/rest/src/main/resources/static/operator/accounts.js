import { send } from '../api.js';
import { brief, count } from '../format.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { Table } from '../ui/table.js';

const MIN_BILL_UNITS = 1024;

/** @param {{accounts: Api.Account[], hasPrice: boolean}} props */
export function Accounts({ accounts, hasPrice }) {
  /** @param {Api.Account} account */
  function row({ peer, balance, creditGiven, creditGot, linked }) {
    const credit = balance > 0 ? creditGiven : creditGot;
    const label = `of a credit of ${count(credit)}`;
    return html`
      <tr key=${peer}>
        <td><code>${brief(peer)}</code></td>
        <td>${balance > 0 ? 'owes' : 'is owed'} ${count(Math.abs(balance))}</td>
        <td><meter max=${Math.max(1, credit)} value=${Math.abs(balance)} title=${label} aria-label=${label} /></td>
        <td class="actions">
          ${hasPrice && linked && balance >= MIN_BILL_UNITS && html`
            <${Action} label="Bill" about=${brief(peer)} work=${() => send('POST', 'fees/bills', { peer })} />`}
        </td>
      </tr>`;
  }
  return html`
    <${Table} id="accounts" label="Accounts" columns=${['Peer', 'Units', 'Credit used', '']}
      items=${accounts.filter(account => account.balance)} first=${6} row=${row} />`;
}
