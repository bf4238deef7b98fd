import assert from 'node:assert/strict';
import { test } from 'node:test';
import './globals.js';
import { removalConsequence } from '../../main/resources/static/operator/capsule-actions.js';
import { stopConsequence } from '../../main/resources/static/releases/follow-details.js';
import { withdrawalConsequence } from '../../main/resources/static/share/my-shares.js';

const ID = 'a'.repeat(64);

/** @param {unknown[]} paragraphs */
const text = paragraphs => paragraphs.filter(Boolean).join(' ');

test('a withdrawal names the files, the releases and the other labels that the zone has', () => {
  const question = (/** @type {Partial<Api.Zone>} */ zone) => text(withdrawalConsequence(/** @type {Api.Zone} */ ({ name: 'shop', entries: 0, bytes: 0, ...zone })));
  const labels = { 'stable': ID, 'stable--approvals': ID, 'docs': 'mesh:abc' };
  assert.match(question({ labels, entries: 1, bytes: 5 }), /5 B.*earlier versions.*releases of stable.shop\. Servers.*label docs.shop will/);
  assert.doesNotMatch(question({ labels }), /0 B|approvals/);
  assert.doesNotMatch(question({ labels: {}, entries: 1 }), /Servers/);
});

test('a removal does not count this node, or the holders of a withdrawn capsule, as another copy', () => {
  const question = (/** @type {Partial<Api.Capsule>} */ capsule) => text(removalConsequence(/** @type {Api.Capsule} */ ({ capsuleId: ID, ...capsule }), 'me', []));
  assert.match(question({ holders: ['me'] }), /only copy/);
  assert.match(question({ holders: ['me', 'other'] }), /1 other node has offered/);
  assert.match(question({ holders: ['other'], withdrawn: true }), /only copy/);
});

test('stopping a follow names its link only if no other follow of the zone has one', () => {
  const follow = (/** @type {string} */ name, hasLink = true) => /** @type {Api.Follow} */ ({ name, hasLink, action: 'start', require: ['sp1:b'] });
  const question = (/** @type {Api.Follow} */ other) => text(stopConsequence(follow('stable.shop'), [follow('stable.shop'), other]));
  assert.match(question(follow('stable.blog')), /options, requirement and link/);
  assert.doesNotMatch(question(follow('canary.shop')), /link/);
  assert.match(question(follow('canary.shop', false)), /canary.shop may get no more releases/);
});
