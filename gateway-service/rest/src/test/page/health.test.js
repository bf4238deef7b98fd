import assert from 'node:assert/strict';
import { test } from 'node:test';
import './globals.js';
import { ApiError } from '../../main/resources/static/api.js';
import { shortenIds } from '../../main/resources/static/format.js';
import { findingsOf, Health, needsAttention, outageOf } from '../../main/resources/static/health.js';

const ANONYMITY = { severity: 'warning', code: 'ROUTING-REDUCED-ANONYMITY' };

/** @type {(links: number, ...findings: object[]) => string} */
const health = (links, ...findings) =>
  String(Health({ status: /** @type {Api.Status} */ ({ links, layers: [{ state: 'up', findings }] }) }));

test('a critical finding comes first, then being alone', () => {
  assert.match(health(0, ANONYMITY, { severity: 'CRITICAL', sentence: 'The disk is full.' }), /alarm.*disk is full/s);
  assert.match(health(0, ANONYMITY), /state warn.*Not connected.*#friends/s);
});

test('every layer that does not answer is named, with its fault', () => {
  const layers = [
    { name: 'trust', state: 'up', findings: [{ severity: 'critical', code: 'GATEWAY-LAYER-BUSY' }] },
    { name: 'gossip', state: 'up', findings: [] },
    { name: 'state', state: 'down', findings: [] },
  ];
  const status = /** @type {Api.Status} */ (/** @type {unknown} */ ({ links: 1, layers }));
  assert.match(String(Health({ status })), /alarm.*The trust layer is frozen or overloaded and the state layer is down\./s);
});

test('only a node that may have stopped is to be started', () => {
  const advice = (/** @type {Error} */ error) => outageOf(error).advice;
  for (const silence of [new DOMException('', 'TimeoutError'), new ApiError(504, null)]) {
    assert.match(advice(silence), /frozen/);
    assert.doesNotMatch(advice(silence), /mesh up/);
  }
  assert.match(advice(new Error('refused')), /mesh up/);
  assert.match(advice(new ApiError(502, null)), /proxy.*restarting/);
  assert.equal(advice(new ApiError(503, { code: 'layer-busy', detail: 'Wait.' })), 'Wait.');
});

test('reduced anonymity is named only if it is the one warning', () => {
  assert.match(health(2, ANONYMITY), /sharing works, with reduced anonymity/);
  assert.match(health(2, ANONYMITY, { severity: 'warning' }), /1 thing needs attention/);
});

test('information is no trouble', () => {
  assert.match(health(1, { severity: 'info' }), /state good.*1 node, and all is well/s);
});

test('findings are sorted by severity, and one that layers share is listed once', () => {
  const [note, disk, down] = ['INFO', 'WARNING', 'CRITICAL'].map(severity => ({ severity }));
  const layers = [{ findings: [note, disk] }, { findings: [{ ...disk }, ANONYMITY, down] }];
  const findings = findingsOf(/** @type {Api.Status} */ ({ layers }));
  assert.deepEqual(findings, [down, disk, ANONYMITY, note]);
  assert.deepEqual(findings.filter(needsAttention), [down, disk]);
});

test('an event keeps its words, and only its ids are shortened', () => {
  assert.equal(shortenIds(`no holder delivered the capsule ${'ab'.repeat(32)} in time`), 'no holder delivered the capsule abababab… in time');
});
