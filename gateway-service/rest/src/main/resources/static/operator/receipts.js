import { get, send } from '../api.js';
import { brief, nameOf, plural, time } from '../format.js';
import { html } from '../libraries.js';
import { useList } from '../polling.js';
import { Action } from '../ui/action.js';
import { showDialog } from '../ui/dialog.js';
import { Facts } from '../ui/facts.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

/** @param {Api.Verification} verification */
const describe = ({ verifiedAtMillis, batchMillis, batchItems }) =>
  `${time(verifiedAtMillis)}, in ${batchMillis.toFixed(1)} ms${batchItems > 1 ? ` together with ${plural(batchItems - 1, 'other')}` : ''}`;

/** @param {string} id */
async function rerun(id) {
  const { verdict, sentence } = await send('POST', `receipts/${id}/rerun`);
  showDialog(verdict.replace('-', ' '), html`<p>${sentence}</p>`);
}

/** @param {string} id */
async function showReceipt(id) {
  /** @type {[Api.Receipt, string]} */
  const [receipt, verified] = await Promise.all([
    get(`receipts/${id}`),
    get(`receipts/${id}/verification`).then(describe, () => 'when it was fetched to agree with a peer, or before this node last started'),
  ]);
  showDialog('A receipt, and what it is worth', html`
    <${Facts} id="receipt-facts" of=${{
      receipt: id,
      says: `${receipt.kind}, capsule ${receipt.capsuleId}`,
      'made by': nameOf(receipt.prover) || receipt.prover || 'one of the operators in its ring; the receipt does not tell which',
      counts: `from cycle ${receipt.cycle} to ${receipt.expiresCycle}`,
      'proof system': receipt.system,
      'verified here': verified,
    }} />
    <h3>It proves</h3>
    <ul id="receipt-proves" class="marked">${receipt.proves.map(sentence => html`<li class="good">${sentence}</li>`)}</ul>
    <h3>It does not prove</h3>
    <ul id="receipt-not" class="marked">${receipt.doesNotProve.map(sentence => html`<li class="warn">${sentence}</li>`)}</ul>
    ${receipt.kind === 'executed' && html`<${Action} label="Run it again" about="and compare" work=${() => rerun(id)} />`}`,
  { id: 'receipt' });
}

/** @param {Api.Receipt} receipt */
const row = ({ receiptId, kind, capsuleId, prover, cycle }) => html`
  <tr key=${receiptId}>
    <td>${kind}<p class="quiet state good">verified</p></td><td>${brief(capsuleId)}</td><td>${prover ? brief(prover) : 'one of a ring'}</td><td>${cycle}</td>
    <td class="actions"><${Action} readOnly label="Show" about="receipt ${brief(receiptId)}" work=${() => showReceipt(receiptId)} /></td>
  </tr>`;

export function Receipts() {
  const { items, ...paging } = useList('receipts');
  const newestFirst = items?.toSorted((a, b) => b.cycle - a.cycle || a.receiptId.localeCompare(b.receiptId));
  return html`
    <${Panel} title="Receipts" hint="A receipt proves that a node has stated something, such as that it published a capsule. This node stores a receipt only after it has verified the proof.">
      <${Table} id="receipts" label="Receipts" columns=${['Kind', 'Capsule', 'Made by', 'Cycle', '']} items=${newestFirst} ...${paging}
        first=${12} row=${row} empty="None so far." />
    <//>`;
}
