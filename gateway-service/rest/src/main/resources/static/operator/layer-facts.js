// Says what each layer does, and names its facts. wording.test.js compares this table with the facts that the layers report.

import { capitalised, count, size, words } from '../format.js';

/** @typedef {[title: string, format?: (value: string) => string]} Wording */

/** @param {string} value */
const plain = value => /^\d{1,15}$/.test(value) ? count(Number(value)) : value || 'none';

/** @type {Record<string, string>} */
export const PURPOSES = {
  gateway: 'The gateway holds this node’s key and all its connections, so the other layers reach other nodes only through it.',
  discovery: 'The discovery layer finds other nodes, and decides which of them this node connects to.',
  trust: 'The trust layer scores how each peer has behaved, so that routing and gossip can prefer the reliable ones.',
  routing: 'The routing layer builds circuits, which are encrypted paths through other nodes on which each relay knows only its two neighbours.',
  gossip: 'The gossip layer verifies news, such as that of a new capsule, and spreads it to all nodes.',
  state: 'The state layer stores and fetches capsules, which are signed files, and compares its records with its peers’ so that none goes missing.',
};

/** @type {Record<string, Record<string, Wording>>} */
export const FACTS = {
  gateway: {
    links: ['Connections'],
    endpoints: ['Addresses', value => value.replaceAll(' ', ', ') || 'none'],
    attachedLayers: ['Attached layers'],
    routing: ['Routing layer'],
    circuitsFromHere: ['Own circuits'],
    circuitsRelayed: ['Relayed circuits'],
    streams: ['Open streams'],
    banned: ['Bans'],
  },
  discovery: {
    nodes: ['Known nodes'],
    'heard by beacon': ['Heard by beacon'],
    remembered: ['Saved for a restart'],
    links: ['Connected'],
    dialling: ['Being dialled'],
    'beacon interval ms': ['Interval if beacons are on', value => `${count(Number(value) / 1000)} s`],
    sequence: ['Record number', String],
  },
  trust: {
    'observed nodes': ['Observed nodes'],
    trusted: ['Trusted nodes'],
    distrusted: ['Distrusted nodes'],
    evidence: ['Pieces of evidence'],
    issuers: ['Issuers of evidence'],
    contradictions: ['Contradictions'],
    'evidence root': ['Evidence hash'],
    ring: ['Proof ring', value => value.replace('cold: ', '')],
    'trusted from': ['Score needed for trust', value => Number(value).toFixed(3)],
    'score watchers': ['Subscribers'],
  },
  routing: {
    nodes: ['Possible relays'],
    edges: ['Known connections'],
    circuits: ['Ready circuits'],
    building: ['Circuits being built'],
    leased: ['Circuits in use'],
    guards: ['Usable entry relays'],
    anonymity: ['Anonymity', value => value.replace(/^reduced anonymity: (.*)/, 'reduced ($1)')],
  },
  gossip: {
    peers: ['Peers'],
    'mesh peers': ['Gossip partners'],
    'eager links': ['Peers that get whole items'],
    'fast peers': ['Fast peers'],
    'items remembered': ['Items seen'],
    'items at hand': ['Items cached'],
    'items pending': ['Items pending'],
    'queued bytes': ['Waiting to be sent', value => size(Number(value))],
    subscribers: ['Subscribers'],
  },
  state: {
    capsules: ['Known capsules'],
    running: ['Running capsules'],
    receipts: ['Receipts'],
    cache: ['Cache'],
    root: ['State root'],
    'peers that agree': ['Peers that agree'],
  },
};

/**
 * Returns a layer's facts by their titles. Facts of a later release come last, under the words of their keys.
 * @param {Pick<Api.Layer, 'name' | 'facts'>} layer
 */
export function factsOf({ name, facts }) {
  const known = FACTS[name] ?? {};
  return Object.fromEntries(Object.keys({ ...known, ...facts }).filter(key => key in facts).map(key => {
    const [title, format = plain] = known[key] ?? [capitalised(words(key))];
    return [title, format(facts[key])];
  }));
}
