// Other nodes: where they stand, why they are trusted or not, and invitations.

import { List } from './list.js';
import { action, api, byId, facts, made, pages, post, row, showDetails, size, tell } from './page.js';

const REFRESH_MILLIS = 5000;
let known = new Map();
let loadedAt = -Infinity;

async function explain(address) {
  const peer = known.get(address);
  const [link, trust, bans] = await Promise.all([api(`peers/${address}/link`), api(`trust/${address}`), api('bans')]);
  const banned = bans.items.some(ban => ban.onionAddress === address);
  showDetails(`Node ${peer.shortName}`,
    facts([['address', address], ['link', `${link.sentence} ${link.remedy}`], ['heard of by', peer.channel],
      ['traffic', `${size(peer.bytesIn ?? 0)} in, ${size(peer.bytesOut ?? 0)} out`], ['trust', `${trust.verdict}, ${trust.score.toFixed(2)}`]]),
    ...trust.reasons.map(reason => made('p', reason)),
    action(banned ? 'Unban' : 'Ban', peer.shortName, async () => {
      await api(`bans/${address}`, { method: banned ? 'DELETE' : 'PUT' });
      byId('details').close();
    }));
}

const list = new List(byId('peers'), {
  first: 12,
  order: (a, b) => b.rank - a.rank,
  row: peer => row(made('code', peer.name), peer.place, peer.trip, peer.trust, [action('Why', peer.name, () => explain(peer.address))]),
});
list.onMore(() => { loadedAt = -Infinity; });

/** All of them, since the linked ones may be on any page; so the more there are, the more seldom. */
export async function refreshPeers(circuits) {
  if (performance.now() - loadedAt < REFRESH_MILLIS * (1 + known.size / 200)) return;
  const { items, total } = await list.load(pages('peers'), Infinity);
  loadedAt = performance.now();
  known = new Map(items.map(peer => [peer.onionAddress, peer]));
  const firstHops = new Set(circuits.map(circuit => circuit.path[0]));
  list.show({ total, items: items.map(peer => ({
    address: peer.onionAddress,
    name: peer.shortName,
    rank: 2 * peer.linked + peer.trust.score,
    place: firstHops.has(peer.onionAddress) ? 'first hop' : peer.linked ? `link ${peer.inbound ? 'in' : 'out'}` : 'by circuits',
    trip: peer.rttMillis ? `${Math.ceil(peer.rttMillis)} ms` : '',
    trust: `${peer.trust.verdict} ${peer.trust.score.toFixed(2)}`,
  })) });
}

function qrCode(text) {
  const lines = text.split('\n');
  const canvas = Object.assign(made('canvas'), { width: lines.length, height: lines.length, role: 'img', ariaLabel: 'The invitation as a QR code' });
  // Whole pixels for each square, or cameras misread them.
  canvas.style.width = `${4 * lines.length}px`;
  const pen = canvas.getContext('2d');
  lines.forEach((line, y) => [...line].forEach((dark, x) => dark === '1' && pen.fillRect(x, y, 1, 1)));
  return canvas;
}

byId('invite').append(action('Invite', 'another node', async () => {
  const { uri, warning, qrCode: code } = await api('invitations', { method: 'POST' });
  showDetails('An invitation to this node', code ? qrCode(code) : '', made('code', uri, 'whole'), made('p', warning ?? ''));
}));

byId('join').addEventListener('submit', submitted => {
  submitted.preventDefault();
  post('invitations/accept', { uri: byId('invitation').value })
    .then(node => tell(`Dialling ${node.onionAddress}.`), error => tell(error.message));
});
