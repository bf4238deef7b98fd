// These tests read the layers' sources, so that a new kind of event or a new fact cannot reach the page without its words.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { plural, sentence } from '../../main/resources/static/format.js';
import { eventSentence, GOSSIP_ITEMS, SENTENCES } from '../../main/resources/static/operator/event-sentences.js';
import { FACTS, factsOf, PURPOSES } from '../../main/resources/static/operator/layer-facts.js';
import { standingOf } from '../../main/resources/static/operator/standing.js';
import { CONTROLS, withControls } from '../../main/resources/static/ui/controls.js';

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

test('each layer has one sentence on what it does', () => {
  for (const name of layers.keys()) assert.match(PURPOSES[name], /^The [^.]+\.$/, name);
});

test('the node still words its advice as the page expects', () => {
  const messages = (layers.get('gateway') + sourcesIn(join(ROOT, 'apps'))).replace(/"\s+\+ "/g, '');
  for (const [phrase] of CONTROLS) assert.ok(messages.includes(phrase), phrase);
});

test('a message names the control of a form, and keeps an option that has none', () => {
  assert.deepEqual([
    'It was not moved. --allow-missing (allowMissing over REST) moves the label anyway.',
    'Otherwise, repeat the command with --retry 0123abcd (retry over REST).',
    'It is pinned; use --force (force=true over REST) to delete it.',
  ].map(withControls), ['It was not moved. The box below moves the label anyway.', 'Otherwise, tick the box below.', 'It is pinned; use --force to delete it.']);
});

test('the code of a failed fetch says whether it was cancelled', () => {
  const failed = (/** @type {string} */ failureCode) => eventSentence({ type: 'transfer-failed', attributes: { capsuleId: 'ab'.repeat(32), failure: 'It has ended.', failureCode } });
  assert.match(failed('cancelled'), /stopped fetching/);
  assert.match(failed('other'), /could not fetch/);
});

test('the distance to trust leaves out what other nodes have added', () => {
  const stranger = { verdict: 'unscored', score: 0.05, vouchedScore: 0.04, tier: 4, banned: false };
  assert.equal(standingOf(stranger, 0.05).detail, 'must earn 0.040 more to reach 0.050');
  assert.match(standingOf({ ...stranger, verdict: 'trusted' }, 0.05).detail ?? '', /from the start/);
  assert.equal(standingOf({ ...stranger, tier: 5 }, 0.05).progress, undefined);
  assert.deepEqual(standingOf(stranger, NaN), { summary: 'unknown' });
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
