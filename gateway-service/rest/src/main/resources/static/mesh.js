// Asks the node's admin API and shows what it says. Everything is text: nothing from a peer becomes markup.

import { refreshFees } from './fees.js';
import { List } from './list.js';
import { SignedOut, action, api, byId, made, pages, size, tell } from './page.js';
import { refreshPeers } from './peers.js';
import { draw } from './picture.js';
import { refreshRadio } from './radio.js';
import { openCapsule, refreshRunning, rerunButton } from './runs.js';
import { refreshUsage, showTransfers } from './usage.js';
import { publish } from './publish.js';

const POLL_MILLIS = 1000;
const MAX_EVENTS = 60;
const REDUCED_ANONYMITY = ['ROUTING-REDUCED-ANONYMITY', 'ROUTING-NO-LINKS'];
const transfers = new Map();

function showStatus(status) {
  byId('self').textContent = status.onionAddress ?? '';
  byId('privacy').textContent = status.anonymity ?? '';
  const state = status.state ?? {};
  const rows = [
    ['realm', status.realm], ['root', state.root], ['capsules', state.manifests], ['receipts', state.receipts], ['running', state.running],
    ['cycle', status.cycle], ['links', `${status.links ?? 0} of ${status.peers ?? 0} known nodes`],
    ['agreeing', state.peers ? `${state.peers.filter(peer => peer.agrees).length} of ${state.peers.length} peers` : undefined],
  ];
  byId('state').replaceChildren(...rows.filter(([, value]) => value !== undefined && value !== null)
    .flatMap(([name, value]) => [made('dt', name), made('dd', String(value))]));
  byId('layers').replaceChildren(...(status.layers ?? []).map(layer => {
    const row = made('li', undefined, layer.state);
    row.append(made('b', layer.name), made('span', layer.state === 'up'
      ? Object.entries(layer.facts ?? {}).map(([key, value]) => `${key} ${value}`).join(', ') : 'not answering'));
    return row;
  }));
  const findings = (status.layers ?? []).flatMap(layer => layer.findings ?? []);
  byId('privacy').classList.toggle('reduced', findings.some(finding => REDUCED_ANONYMITY.includes(finding.code)));
  byId('findings-box').hidden = findings.length === 0;
  byId('findings').replaceChildren(...findings.map(finding => {
    const row = made('li', finding.sentence, finding.severity);
    row.append(made('br'), made('small', finding.remedy));
    return row;
  }));
}

const WAITING = { slot: ' waiting for other fetches', holder: ' looking for a holder', room: ' waiting for room' };

function capsuleRow(capsule) {
  const row = made('tr');
  const name = made('td', capsule.name, 'name');
  name.title = `${capsule.name} ${capsule.version}\n${capsule.capsuleId}`;
  const cell = made('td', undefined, 'actions');
  const transfer = transfers.get(capsule.capsuleId);
  if (capsule.held) {
    const link = made('a', 'open');
    link.href = `api/v1/capsules/${capsule.capsuleId}/content`;
    link.download = capsule.name;
    const path = `capsules/${capsule.capsuleId}`;
    cell.append(link, /\.(wasm|zip)$/.test(capsule.name) ? action('Run…', capsule.name, () => openCapsule(capsule)) : '',
      action(capsule.pinned ? 'Unpin' : 'Pin', capsule.name, () => api(`${path}/pin`, { method: capsule.pinned ? 'DELETE' : 'PUT' })),
      action('Remove', capsule.name, () => confirm(`Delete this node’s copy of ${capsule.name}?`) && api(path, { method: 'DELETE' })));
  } else if (transfer?.state === 'running') {
    const bar = made('progress');
    bar.max = Math.max(1, transfer.totalBytes);
    bar.value = transfer.doneBytes;
    cell.append(bar, WAITING[transfer.waitingFor] ?? '');
  } else {
    const button = made('button', 'Fetch');
    button.addEventListener('click', () => api(`capsules/${capsule.capsuleId}/fetch?unlisted=true`, { method: 'POST' })
      .then(refresh, error => tell(error.message)));
    cell.append(button);
    if (transfer?.state === 'failed') cell.append(' ', made('small', transfer.failure));
  }
  row.append(name, made('td', size(capsule.length)), made('td', String(capsule.holders?.length ?? 0)), cell);
  return row;
}

function madeBy(receipt) {
  return receipt.prover ? receipt.prover.slice(0, 8) : 'one of a ring';
}

function receiptRow(receipt) {
  const row = made('tr');
  const button = made('button', 'Show');
  button.addEventListener('click', () => showReceipt(receipt.receiptId)
    .catch(error => note('receipt not shown', error.message)));
  const cell = made('td', undefined, 'actions');
  cell.append(button);
  row.append(made('td', receipt.kind), made('td', receipt.capsuleId.slice(0, 8)), made('td', madeBy(receipt)),
    made('td', String(receipt.cycle)), cell);
  return row;
}

async function showReceipt(id) {
  const [receipt, how] = await Promise.all([
    api(`receipts/${id}`), api(`receipts/${id}/verification`).catch(() => undefined)]);
  const rows = [
    ['receipt', receipt.receiptId], ['says', `${receipt.kind}, capsule ${receipt.capsuleId}`],
    ['made by', receipt.prover || 'one of the operators in its ring; the receipt does not tell which'],
    ['counts', `from cycle ${receipt.cycle} to ${receipt.expiresCycle}`], ['proof system', receipt.system],
    ['verified here', how
      ? `${new Date(how.verifiedAtMillis).toLocaleTimeString()}, in ${how.batchMillis.toFixed(1)} ms`
        + (how.batchItems > 1 ? ` together with ${how.batchItems - 1} others` : '')
      : 'when it was fetched to agree with a peer, or before this node last started'],
  ];
  byId('receipt-facts').replaceChildren(...rows.flatMap(([name, value]) => [made('dt', name), made('dd', value)]));
  byId('receipt-proves').replaceChildren(...receipt.proves.map(sentence => made('li', sentence)));
  byId('receipt-not').replaceChildren(...receipt.doesNotProve.map(sentence => made('li', sentence)));
  byId('rerun').replaceChildren(receipt.kind === 'executed' ? rerunButton(id) : '');
  byId('receipt').showModal();
}

const TURN_WORDS = { now: 'their turn now', skipped: 'skipped', ahead: '' };
let shownCeremony = '';

/** Each turn of the plan, in order: a participant has one in each phase. */
function turnsOf(ceremony) {
  const count = ceremony.participants.length;
  const counted = new Map(ceremony.contributions.map(each => [each.turn, each]));
  const last = ceremony.turn?.number ?? (ceremony.state === 'listed' ? 1 : 2 * count + 1);
  return Array.from({ length: 2 * count }, (_, i) => ({
    number: i + 1, phase: i < count ? 1 : 2, who: ceremony.participants[i % count], cycle: counted.get(i + 1)?.cycle,
    how: counted.has(i + 1) ? 'made' : ceremony.turn?.number === i + 1 ? 'now' : i + 1 < last ? 'skipped' : 'ahead',
  }));
}

function ceremonyRow(ceremony) {
  const row = made('tr');
  const button = made('button', 'Show');
  button.addEventListener('click', () => {
    shownCeremony = ceremony.ceremonyId;
    showCeremony(ceremony);
    byId('ceremony').showModal();
  });
  const cell = made('td', undefined, 'actions');
  cell.append(button);
  row.append(made('td', ceremony.circuit || 'unknown', 'name'), made('td', ceremony.state),
    made('td', `${ceremony.contributions.length} of ${2 * ceremony.participants.length}`), cell);
  return row;
}

/** Rows that say the same are kept, so that a button that has the focus keeps it; it gets it back when they change. */
function showCeremonies(items) {
  byId('ceremonies-box').hidden = items.length === 0;
  const said = JSON.stringify(items.map(each => [each.ceremonyId, each.circuit, each.state, each.contributions.length]));
  if (byId('ceremonies').dataset.said !== said) {
    byId('ceremonies').dataset.said = said;
    const focused = [...byId('ceremonies').querySelectorAll('button')].indexOf(document.activeElement);
    byId('ceremonies').replaceChildren(...items.map(ceremonyRow));
    byId('ceremonies').querySelectorAll('button')[focused]?.focus();
  }
  const open = items.find(each => each.ceremonyId === shownCeremony);
  if (byId('ceremony').open && open) showCeremony(open);
}

function showCeremony(ceremony) {
  if (byId('ceremony-next').textContent !== ceremony.next) byId('ceremony-next').textContent = ceremony.next;
  const work = ceremony.work;
  byId('ceremony-work').hidden = !work;
  if (work) {
    byId('ceremony-bar').max = Math.max(1, work.total);
    byId('ceremony-bar').value = work.done;
    byId('ceremony-stage').textContent = work.stage;
  }
  const turn = ceremony.turn;
  const rows = [
    ['ceremony', ceremony.ceremonyId], ['started by', ceremony.starter],
    ['circuit', `${ceremony.circuit || `unknown here (${ceremony.circuitId})`}, 2^${ceremony.logSize} rows`],
    ['state', ceremony.state], ['a turn lasts', `${ceremony.cyclesPerTurn} cycles`],
    ['whose turn', turn ? `${turn.participant}${turn.own ? ' (this node)' : ''}, until cycle ${turn.lastCycle}` : 'nobody’s'],
    ['this node', `${ceremony.verifies ? 'verifies it' : 'does not verify it'}, ${ceremony.contributes ? 'contributes' : 'does not contribute'}`],
    ['accepted key', ceremony.keyId ?? 'none yet'],
  ];
  byId('ceremony-facts').replaceChildren(...rows.flatMap(([name, value]) => [made('dt', name), made('dd', value)]));
  byId('ceremony-turns').replaceChildren(...turnsOf(ceremony).map(each => {
    const row = made('li', undefined, each.how);
    row.title = each.who;
    row.append(made('b', `${each.number}, phase ${each.phase}`), made('code', each.who.slice(0, 8)),
      made('span', each.cycle === undefined ? TURN_WORDS[each.how] : `verified, made in cycle ${each.cycle}`));
    return row;
  }));
}

function serviceRow(service) {
  const row = made('tr');
  const address = made('td', service.address + (service.port === 80 ? '' : `:${service.port}`), 'whole');
  address.title = address.textContent;
  row.append(address, made('td', String(service.targetPort)), made('td', service.clients.length ? `${service.clients.length} named` : 'everyone'),
    made('td', service.state));
  return row;
}

function showServices({ socks, items }) {
  const proxy = `socks5h://${socks}`;
  const words = socks
    ? [made('span', 'Programs on this node’s machine reach addresses in the mesh through its proxy:'),
      made('code', `curl --proxy ${proxy} ADDRESS.mesh`),
      made('span', 'Names that do not end in .mesh, and IP addresses, are refused: no way leads out of the mesh.')]
    : [made('span', 'The proxy for programs of this node’s machine does not listen.')];
  if (byId('proxy').dataset.socks !== socks) byId('proxy').replaceChildren(...words);
  byId('proxy').dataset.socks = socks;
  byId('services').closest('table').hidden = items.length === 0;
  services.show({ items, total: items.length });
}

function operatorEventRow(event) {
  const from = made('small', `${new Date(event.atMillis).toLocaleString()} · ${event.own ? 'this node' : event.issuer.slice(0, 16)} · `);
  from.title = event.issuer;
  from.append(made('bdi', event.type));
  const cell = made('td');
  cell.append(from, made('p', event.text),
    ...Object.entries(event.attributes).map(([name, value]) => made('small', `[${name}=${value}]`)));
  const row = made('tr');
  row.append(cell);
  return row;
}

function showUndrawn(known, drawn) {
  byId('undrawn').hidden = known <= drawn;
  byId('undrawn').textContent = `${drawn} of ${known} nodes are drawn; “mesh peers” lists all`;
}

const capsules = new List(byId('capsules'), { first: 50, row: capsuleRow });
const receipts = new List(byId('receipts'), { first: 12, row: receiptRow,
  order: (a, b) => b.cycle - a.cycle || (a.receiptId < b.receiptId ? -1 : 1) });
const services = new List(byId('services'), { first: Infinity, row: serviceRow });
const operatorEvents = new List(byId('operator-events'), { first: 5, row: operatorEventRow });
operatorEvents.onMore(() => refresh().catch(() => live(false)));
capsules.onMore(() => refresh().catch(() => live(false)));
receipts.onMore(() => refresh().catch(() => live(false)));

function showChecks(checks) {
  byId('checks').replaceChildren(...checks.map(check => {
    const row = made('li');
    row.append(made('b', check.topic), ` ${check.sentence} `, made('small', check.remedy));
    return row;
  }));
}

/** A layer that is away leaves its own parts as they were; the status says which it is. */
async function refresh() {
  const [status, topology] = await Promise.all([api('status'), api('topology')]);
  transfers.clear();
  // The newest come first.
  for (const transfer of topology.transfers.toReversed()) transfers.set(transfer.capsuleId, transfer);
  showStatus(status);
  showTransfers(topology.transfers);
  showUndrawn(status.peers + 1, draw(topology));
  await Promise.allSettled([
    capsules.load(pages('capsules')).then(now => capsules.show(now, topology.transfers)),
    receipts.load(pages('receipts')).then(now => receipts.show(now)),
    operatorEvents.load(pages('operator-events')).then(now => operatorEvents.show(now)),
    api('ceremony').then(now => showCeremonies(now.items)),
    api('doctor').then(now => showChecks(now.checks)),
    api('services').then(showServices),
    refreshFees(), refreshPeers(topology.circuits), refreshRadio(), refreshRunning(), refreshUsage()]);
}

function note(type, detail, atMillis) {
  const row = made('li');
  row.append(made('small', new Date(atMillis ?? Date.now()).toLocaleTimeString()), ` ${type} `, made('small', detail));
  byId('events').prepend(row);
  while (byId('events').children.length > MAX_EVENTS) byId('events').lastChild.remove();
}

function listen() {
  const source = new EventSource('api/v1/events');
  source.onopen = () => live(true);
  source.onerror = () => live(false);
  source.onmessage = message => {
    const event = JSON.parse(message.data);
    note(event.type, Object.entries(event.attributes ?? {}).map(([key, value]) =>
      `${key} ${[...String(value)].slice(0, 24).join('')}`).join(', '), event.atMillis);
  };
}

function live(up) {
  if (byId('live').className === (up ? 'up' : 'down')) return;
  byId('live').textContent = up ? 'live' : 'no answer from the node';
  byId('live').className = up ? 'up' : 'down';
}

byId('publish').addEventListener('submit', async submitted => {
  submitted.preventDefault();
  const file = byId('file').files[0];
  byId('published').textContent = 'publishing';
  try {
    await publish(file);
    byId('published').textContent = 'published';
    await refresh();
  } catch (error) {
    byId('published').textContent = error.message;
  }
});

byId('send-event').addEventListener('submit', async submitted => {
  submitted.preventDefault();
  const field = byId('event-text');
  if (field.readOnly) return;
  field.readOnly = true;
  byId('event-sent').textContent = 'sending';
  try {
    await api('operator-events',
      { method: 'POST', body: JSON.stringify({ text: field.value }), headers: { 'Content-Type': 'application/json' } });
    field.value = '';
    byId('event-sent').textContent = 'sent';
  } catch (error) {
    byId('event-sent').textContent = error.message;
  }
  field.readOnly = false;
});

async function loop() {
  try {
    if (!document.hidden) await refresh();
    live(true);
  } catch (error) {
    if (!(error instanceof SignedOut)) live(false);
  }
  setTimeout(loop, POLL_MILLIS);
}

loop();
listen();
