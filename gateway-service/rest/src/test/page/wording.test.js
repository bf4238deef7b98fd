// These tests read the layers' sources, so that a new kind of event or a new fact cannot reach the page without its words.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { plural, sentence } from '../../main/resources/static/format.js';
import { eventSentence, GOSSIP_ITEMS, SENTENCES } from '../../main/resources/static/operator/event-sentences.js';
import { FACTS, factsOf } from '../../main/resources/static/operator/layer-facts.js';

const ROOT = join(import.meta.dirname, '../../../../..');

/** Matches the calls that report an event, and captures the argument that has its type. */
const EVENT_CALL = /(?:\bNotify\(|Effect\.Event\(|\bevent\(|[eE]vents(?:\(\))?\.publish\(|\bdelete\(id,)([^,;{]*),/g;

/** @type {(folder: string) => string} */
const sourcesIn = folder => readdirSync(folder, { withFileTypes: true }).map(entry => {
  const path = join(folder, entry.name);
  if (entry.isDirectory()) return ['target', 'test', 'node_modules'].includes(entry.name) ? '' : sourcesIn(path);
  return entry.name.endsWith('.java') ? readFileSync(path, 'utf8') : '';
}).join('');

/** @type {(text: string, pattern: RegExp) => string[]} */
const captures = (text, pattern) => [...new Set([...text.matchAll(pattern)].map(match => match[1]))].sort();

const layers = new Map(readdirSync(ROOT).filter(name => name.endsWith('-service')).map(name => [name.replace('-service', ''), sourcesIn(join(ROOT, name))]));

const definitions = readFileSync(join(ROOT, 'libs/admin-api/src/main/java/org/nonos/mesh/admin/event/EventType.java'), 'utf8');

/** Maps each type of event to the names of its attributes. */
const DEFINED = new Map([...definitions.matchAll(/^ +([A-Z_]+)\(\s*"\w+",\s*Kept\.\w+,\s*"[^"]*",([^)]*)\)/gm)].map(([, type, attributes]) => [
  type.toLowerCase().replaceAll('_', '-'),
  attributes.split(',').map(name => name.trim().toLowerCase().replace(/_(.)/g, (_, letter) => letter.toUpperCase())),
]));

test('the layers report exactly the defined kinds of event, and the page has a sentence for each', () => {
  const reported = captures(captures([...layers.values()].join(''), EVENT_CALL).join(), /"([^"]+)"/g);
  assert.deepEqual([...DEFINED.keys()].sort(), [...reported, 'gap', 'operator-event'].sort());
  assert.deepEqual([...SENTENCES.keys()].sort(), [...DEFINED.keys()].sort());
});

test('the page names every kind of gossip', () => {
  const source = readFileSync(join(ROOT, 'libs/protocol/src/main/java/org/nonos/mesh/protocol/layer/GossipKind.java'), 'utf8');
  assert.deepEqual(Object.keys(GOSSIP_ITEMS).sort(), captures(source, /^ +([A-Z_]+)\(\d/gm));
});

test('the page has a title for exactly the facts that each layer reports', () => {
  assert.equal(layers.size, 6);
  for (const [name, source] of layers) {
    assert.deepEqual(Object.keys(FACTS[name]).sort(), captures(source, /(?:putFacts|facts\.put)\(\s*"([^"]+)"/g), name);
  }
});

test('each event is a sentence, and reads only attributes that its definition names', () => {
  // The words for a capsule use its name and version only if the event has them.
  const optional = ['name', 'version'];
  for (const [type, defined] of DEFINED) {
    const attributes = new Proxy({}, { get: (_, key) => [...defined, ...optional].includes(String(key)) ? '7' : assert.fail(`${type} has no ${String(key)}`) });
    assert.match(eventSentence({ type, attributes }), /^[A-Z].* .*\.$/);
  }
});

test('an event leaves out what says nothing', () => {
  const attributes = { transferId: '1', capsuleId: 'ab'.repeat(32), failure: '', totalBytes: '198' };
  assert.equal(eventSentence({ type: 'transfer-done', attributes }), 'This node fetched capsule abababab (198 B).');
});

test('the events and facts of a later release are still readable', () => {
  assert.equal(eventSentence({ type: 'disk-added', attributes: {} }), 'A layer reported “disk added”.');
  assert.deepEqual(
    Object.entries(factsOf({ name: 'routing', facts: { spareRelays: '1200', anonymity: 'reduced anonymity: 2 nodes known' } })),
    [['Anonymity', 'reduced (2 nodes known)'], ['Spare relays', '1,200']]);
});

test('a message becomes a sentence, but a name keeps its spelling', () => {
  assert.deepEqual(['the hook failed', 'stable.shop has expired.'].map(sentence), ['The hook failed.', 'stable.shop has expired.']);
});

test('a noun agrees with its number, also in a negative balance', () => {
  assert.deepEqual([-1, 0, 1, 1001].map(it => plural(it, 'unit')), ['-1 unit', '0 units', '1 unit', '1,001 units']);
});
