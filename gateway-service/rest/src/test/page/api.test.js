import assert from 'node:assert/strict';
import { test } from 'node:test';
import './globals.js';
import { get, isAdmin, list } from '../../main/resources/static/api.js';
import { lookUp } from '../../main/resources/static/get/lookup.js';

const { signal } = new AbortController();

/**
 * Plays the node, and returns the URLs that are asked for.
 * @param {object[]} answers
 */
function answerWith(...answers) {
  /** @type {string[]} */
  const urls = [];
  globalThis.fetch = async url => {
    const answer = answers[urls.push(String(url)) - 1];
    if (!answer) throw new TypeError('Failed to fetch');
    return answer instanceof Response ? answer : Response.json(answer);
  };
  return urls;
}

test('a refusal, a failing proxy and a silent node are told apart', async () => {
  answerWith(Response.json({ code: 'denied', detail: 'No.' }, { status: 403 }), new Response('<h1>', { status: 502 }));
  await assert.rejects(get('status'), { status: 403, code: 'denied', message: 'No.' });
  await assert.rejects(get('status'), /proxy.*502/);
  await assert.rejects(get('status'), /does not answer/);
});

test('the last answer says whether the token may change things', async () => {
  answerWith({}, Response.json({}, { headers: { 'X-Mesh-Access': 'read-only' } }));
  await get('status');
  assert.equal(isAdmin(), true);
  await get('status');
  assert.equal(isAdmin(), false);
});

test('a list follows its cursor until it has enough', async () => {
  const urls = answerWith({ items: [1], total: 3, nextCursor: 'a&b' }, { items: [2], total: 3, nextCursor: 'c' });
  assert.deepEqual(await list('capsules', 2), { items: [1, 2], total: 3 });
  assert.match(urls[1], /cursor=a%26b$/);
});

test('a link becomes neither a URL nor a file name, but a name does', async () => {
  const read = { kind: 'folder', path: '', zoneId: 'zone:0123456789', readId: 'r', entries: 2, bytes: 999_500 };
  const urls = answerWith(read, read);
  const found = await lookUp(`${'s'.repeat(63)}.mesh`, signal);
  assert.deepEqual([...urls, found.url], ['api/v1/reads', 'api/v1/reads/r/download?name=mesh-01234567&pageKey=KEY']);
  assert.equal(found.detail, '1.00 MB in 2 files and folders');
  assert.equal((await lookUp('photos', signal)).title, 'photos');
});

test('a capsule id in quotes is fetched without being announced', async () => {
  const id = 'ab'.repeat(32);
  answerWith({ name: 'tool', length: 1 });
  assert.equal((await lookUp(`“${id}”`, signal)).url, `api/v1/capsules/${id}/content?fetch=true&pageKey=KEY`);
});
