import assert from 'node:assert/strict';
import { test } from 'node:test';
import './globals.js';
import { shortenIds } from '../../main/resources/static/format.js';
import { findingsOf, Health, needsAttention } from '../../main/resources/static/health.js';

const ANONYMITY = { severity: 'warning', code: 'ROUTING-REDUCED-ANONYMITY' };

/** @type {(links: number, ...findings: object[]) => string} */
const health = (links, ...findings) =>
  String(Health({ status: /** @type {Api.Status} */ ({ links, layers: [{ findings }] }), down: false }));

test('a critical finding comes first, then being alone', () => {
  assert.match(health(0, ANONYMITY, { severity: 'CRITICAL', sentence: 'The disk is full.' }), /state bad.*disk is full/s);
  assert.match(health(0, ANONYMITY), /state warn.*Not connected.*#friends/s);
});

test('reduced anonymity is named only if it is the one warning', () => {
  assert.match(health(2, ANONYMITY), /sharing works, with reduced anonymity/);
  assert.match(health(2, ANONYMITY, { severity: 'warning' }), /2 things need attention/);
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
