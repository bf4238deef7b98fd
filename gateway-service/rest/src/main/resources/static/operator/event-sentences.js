// Words each kind of event. wording.test.js compares these tables with the events that the layers report.

import { brief, plural, sentence, shortenIds, size, words } from '../format.js';

/** @typedef {Record<string, string>} Attributes */

/** @type {Record<string, string>} */
export const GOSSIP_ITEMS = {
  RECEIPT: 'a receipt',
  MANIFEST: 'the description of a capsule',
  EVIDENCE: 'evidence of a node’s behaviour',
  OPERATOR_EVENT: 'an operator’s notice',
  LINK_STATE: 'a node’s list of connections',
  HOLDER: 'an offer to serve a capsule',
  RING: 'a ring of proof keys',
  SLASHING: 'proof that a node has cheated',
  ROLL_LINE: 'an entry of the relay directory',
  ATTACHED_PROOF: 'the proof of a capsule',
};

/** @type {Record<string, string>} */
const CHANNELS = {
  beacon: 'by its beacon', exchange: 'through a peer', invitation: 'through an invitation', remembered: 'among the nodes of an earlier run',
  radio: 'by radio', file: 'in a file',
};

/**
 * These are the usual reasons for which a connection or circuit ends. A rarer one is shown in the words of its code.
 * @type {Record<string, string>}
 */
const REASONS = {
  'peer-closed': 'it was closed without a goodbye, as after a crash',
  'peer-said-goodbye': 'the peer ended it on purpose',
  'connection-lost': 'the network dropped it',
  'idle-timeout': 'the peer fell silent',
  'slow-peer': 'the peer was too slow',
  'shutting-down': 'the node is shutting down',
  dropped: 'the operator closed it',
  'duplicate-link': 'the two nodes have another one',
  'link-closed': 'its first connection ended',
  'destroyed-link-closed': 'a relay lost its connection',
  'stream-failed': 'a transfer over it failed',
  replaced: 'a new one replaced it',
  unused: 'nothing used it',
  idle: 'nothing used it',
  outdone: 'a better path is available',
  finished: 'its work was done',
  drained: 'its last transfer ended',
  lifetime: 'it reached its maximum age',
  distrusted: 'one of its relays is distrusted',
  'uncertified-onion-key': 'the post-quantum key of one of its hops has not signed the key that was used',
  room: 'another circuit needed its place',
};

/** @param {string} reason */
const because = reason => REASONS[reason] ? `because ${REASONS[reason]}` : `(${words(reason)})`;

/**
 * The Unicode isolates keep a name in a right-to-left script from reordering the sentence.
 * @param {Attributes} attributes
 */
const capsule = ({ name, version, capsuleId }) =>
  name ? `“\u2068${name}\u2069” (${version ? `version \u2068${version}\u2069, ` : ''}${brief(capsuleId)})` : `capsule ${brief(capsuleId)}`;

/** @type {Record<string, (attributes: Attributes) => string>} */
const NOTABLE = {
  'operator-event': it => `Node ${brief(it.issuer)} sent an operator event of the type “\u2068${it.topic}\u2069”.`,
  'link-up': it => it.direction === 'in' ? `Node ${brief(it.peer)} connected to this node.` : `This node connected to node ${brief(it.peer)}.`,
  'link-down': it => `The connection to node ${brief(it.peer)} ended ${because(it.reason)}.`,
  'node-discovered': it => `Node ${brief(it.node)} was found ${CHANNELS[it.channel] ?? `(${it.channel})`}.`,
  'trust-changed': it => `Node ${brief(it.node)} is now rated as ${it.verdict}, with a score of ${it.score}.`,
  'double-signalled': it => `${it.node ? `Node ${brief(it.node)}` : 'An unknown node'} made two receipts where only one is allowed.`,
  'capsule-published': it => `This node published ${capsule(it)}.`,
  'capsule-learned': it => `This node learned of ${capsule(it)}.`,
  'capsule-received': it => `This node received ${capsule(it)} by radio or from a file.`,
  'capsule-running': it => `This node started ${capsule(it)}.`,
  'capsule-stopped': it => `This node stopped ${capsule(it)}.`,
  'capsule-removed': it => `This node deleted its copy of ${capsule(it)}.`,
  'capsule-evicted': it => `This node evicted its copy of ${capsule(it)} to free space.`,
  'content-found': it => `This node found the content of ${capsule(it)} on its disk again.`,
  'chunk-damaged': it => `A part of ${capsule(it)} is damaged on the disk, and must be fetched again.`,
  'transfer-started': it => `This node began to fetch ${capsule(it)}.`,
  'transfer-done': it => `This node fetched ${capsule(it)} (${size(Number(it.totalBytes))}).`,
  'transfer-failed': it => `This node ${it.failureCode === 'cancelled' ? 'stopped fetching' : 'could not fetch'} ${capsule(it)}. ${sentence(shortenIds(it.failure))}`,
  'patch-failed': it => `A patch failed (${shortenIds(it.reason)}), so this node fetches ${capsule(it)} without it.`,
  'holder-refused': it => `Node ${brief(it.holder)} sent corrupt content (${words(it.reason)}), which was discarded.`,
};

/** @type {typeof NOTABLE} */
const ROUTINE = {
  gap: it => `Some events of these types are missing: ${it.types.replaceAll(',', ', ')}.`,
  'circuit-ready': it => `Circuit ${it.handle} is ready, with ${plural(Number(it.hops), 'hop')}${it.anonymity.startsWith('reduced') ? ' and reduced anonymity' : ''}.`,
  'circuit-draining': it => `Circuit ${it.handle} takes no new transfers.`,
  'circuit-closed': it => `Circuit ${it.handle} was closed ${because(it.reason)}.`,
  'gossip-item': it => `This node ${it.source ? 'received' : 'sent out'} ${GOSSIP_ITEMS[it.kind] ?? 'an item'} by gossip.`,
  'capsule-announced': it => `A peer announced ${capsule(it)}.`,
  'receipt-verified': it => `A receipt of the kind “${words(it.kind)}” was verified for ${capsule(it)}.`,
  'roots-agree': it => `Node ${brief(it.peer)} has the same records as this node.`,
  'roots-differ': it => `The records of node ${brief(it.peer)} differ from this node’s.`,
  reconciled: it => `This node got ${plural(Number(it.records), 'missing record')} from node ${brief(it.peer)}.`,
};

export const SENTENCES = new Map(Object.entries({ ...NOTABLE, ...ROUTINE }));

/** @param {{type: string}} event */
export const isRoutine = ({ type }) => Object.hasOwn(ROUTINE, type);

/**
 * A layer of a later release may report a kind that the page does not know.
 * @param {{type: string, attributes: Attributes}} event
 */
export const eventSentence = ({ type, attributes }) => SENTENCES.get(type)?.(attributes) ?? `A layer reported “${words(type)}”.`;
