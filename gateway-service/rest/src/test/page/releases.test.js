import assert from 'node:assert/strict';
import { test } from 'node:test';
import './globals.js';
import { zip, zipLength } from '../../main/resources/static/files/zip.js';
import { keyProgress } from '../../main/resources/static/operator/realm.js';
import { readApprovals } from '../../main/resources/static/releases/approvals.js';
import { followRequest, isPublicPort, valuesOf } from '../../main/resources/static/releases/follow-form.js';
import { outcomeOf } from '../../main/resources/static/releases/history.js';
import { hasFailed } from '../../main/resources/static/releases/move-forms.js';
import { capsuleName, publish } from '../../main/resources/static/releases/publishing.js';
import { progressOf } from '../../main/resources/static/releases/servers.js';

const FOLDER = { title: 'dist', folderName: 'dist', single: false, omitted: [], entries: [{ path: 'ä', file: new File(['123456789'], 'ä') }] };
const RELEASE = { label: 'stable.shop', version: '1', name: '', options: {}, isPublic: false };
const WORK = { signal: new AbortController().signal, onStep: () => {}, commit: () => {} };

/** @param {Record<string, string | File>} fields */
function form(fields) {
  const data = new FormData();
  Object.entries(fields).forEach(([name, value]) => data.append(name, value));
  return data;
}

test('an archive has the announced length and the standard checksum', async () => {
  const bytes = await (await zip(FOLDER.entries, () => {})).arrayBuffer();
  assert.equal(bytes.byteLength, zipLength(FOLDER.entries));
  assert.equal(new DataView(bytes).getUint32(14, true), 0xcbf43926);
});

test('a folder that needs ZIP64 is refused before it is read', () => {
  assert.doesNotThrow(() => zipLength(Array(65_534).fill({ path: 'a/' })));
  assert.throws(() => zipLength(Array(65_535).fill({ path: 'a/' })), /mesh capsule publish/);
  assert.throws(() => zipLength([{ path: 'a', file: /** @type {File} */ ({ size: 2 ** 32 - 50 }) }]), /4 GiB/);
});

test('a folder inherits the name of the previous folder, unless the user names it', () => {
  assert.equal(capsuleName(FOLDER, RELEASE, 'shop.folder.zip'), 'shop.folder.zip');
  assert.equal(capsuleName(FOLDER, RELEASE, 'shop.zip'), 'dist.folder.zip');
  assert.equal(capsuleName(FOLDER, { ...RELEASE, name: 'new' }, 'shop.folder.zip'), 'new.folder.zip');
});

test('nothing is uploaded if approvals are missing, or are for content of another length', async context => {
  context.mock.method(globalThis, 'fetch', async () => Response.json({ needsApprovals: true, bytes: 5 }));
  await assert.rejects(publish(FOLDER, RELEASE, WORK), /need approvals/);
  await assert.rejects(publish(FOLDER, { ...RELEASE, approvals: ['signed'] }, WORK), /approved 5 bytes/);
});

test('a private key is not sent as an approval', async () => {
  const key = new File(['-----BEGIN MESH APPROVAL PRIVATE KEY-----'], 'my.key');
  await assert.rejects(readApprovals(form({ approvals: key })), /my.key is not an approval/);
  assert.equal(await readApprovals(form({ approvals: new File([], '') })), undefined);
});

test('a site stays hidden unless it reports, and a requirement keeps its commas', () => {
  const empty = valuesOf({});
  assert.deepEqual(followRequest({ ...empty, listen: ' 8080 ', require: 'groth16:a@1,2 sp1:b' }, empty),
    { action: 'start', listen: '8080', require: ['groth16:a@1,2', 'sp1:b'], dropRequire: false, report: false, listed: false });
  assert.equal(followRequest({ ...empty, report: true }, empty).listed, true);
});

test('changing one option of a follow keeps all others, and only an emptied field ends its requirement', () => {
  const options = { action: 'start', atNode: true, listed: true, allow: 'clock,unconfined', require: ['sp1:b'], probe: '/up', live: true,
    report: true, reportAs: 'web-1', direct: true, listen: '127.0.0.1:80', replica: true };
  const present = valuesOf(options);
  assert.deepEqual(followRequest({ ...present, delay: '5m' }, present), { ...options, delay: '5m', dropRequire: false });
  assert.equal(followRequest({ ...present, require: ' ' }, present).dropRequire, true);
  assert.deepEqual(followRequest({ ...present, action: 'seed', report: false }, present),
    { action: 'seed', listed: true, require: ['sp1:b'], live: true, direct: true, report: false, dropRequire: false });
});

test('a seed that becomes a site is hidden', () => {
  const present = valuesOf({ action: 'seed', listed: true });
  assert.equal(followRequest({ ...present, action: 'start' }, present).listed, false);
});

test('a release counts as failed until it has completed again', () => {
  const failed = (/** @type {string[]} */ ...outcomes) => hasFailed('a', /** @type {Api.Revision[]} */ (outcomes.map(outcome => ({ capsuleId: 'a', outcome }))));
  assert.deepEqual([failed(), failed('pending'), failed('failed', 'pending'), failed('complete', 'unhealthy'), failed('failed', 'complete')], [false, false, true, true, false]);
});

test('only a port beyond loopback gets the warning', () => {
  assert.deepEqual(['80', '127.0.0.1:80', '[::1]:80', '0.0.0.0:80', '[::]:80'].filter(isPublicPort), ['0.0.0.0:80', '[::]:80']);
});

test('a rollout whose reports may be missing does not read as complete', () => {
  const status = /** @type {Api.RolloutStatus} */ ({ servers: [{}], current: 1, state: 'complete', summary: 'Reports are missing.' });
  assert.match(progressOf(status), /1 of 1/);
  assert.equal(progressOf({ ...status, overflow: true }), status.summary);
  assert.equal(progressOf({ ...status, state: 'pending' }), status.summary);
});

test('a change of key is unfinished while a member lacks the new key or accepts the old one', () => {
  const progress = (/** @type {string[]} */ ...states) => keyProgress(/** @type {Api.Realm} */ ({ members: states.map(state => ({ state })) })).join();
  assert.match(progress('current', 'extra', 'lacking'), /warn,1 node still lacks/);
  assert.match(progress('current', 'extra'), /warn,1 node accepts/);
  assert.match(progress('current', 'excluded'), /good,1 other node has/);
});

test('a rollout lags once it has been pending for ten minutes', () => {
  const words = (/** @type {number} */ minutes) => outcomeOf({ outcome: 'pending', current: true, atMillis: Date.now() - minutes * 60_000 })?.[1];
  assert.deepEqual([words(9), words(11)], ['Rolling out', 'Lagging']);
});
