// Two wallets and the test mint, each a process. Between them and the mint stands a proxy that can lose an answer.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, request as httpRequest } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { PaymentRequest } from '@cashu/cashu-ts';

const folder = mkdtempSync(join(tmpdir(), 'ecash-wallet-'));
const money = { method: 'cashu', currency: 'sat' };
let mint, payer, payee, proxy, mintUrl;
let afterNextSwap;

async function listening(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server.address().port;
}

async function program(script, ...more) {
  const probe = createServer();
  const port = await listening(probe);
  await once(probe.close(), 'close');
  const file = join(folder, `${port}.json`);
  let child;
  const it = {
    port,
    async start() {
      child = spawn(process.execPath, [fileURLToPath(new URL(script, import.meta.url)), '--port', port, '--file', file, ...more],
        { stdio: ['ignore', 'pipe', 'ignore'], timeout: 240_000 });
      await Promise.race([once(child.stdout, 'data'), once(child, 'exit').then(() => assert.fail(`${script} has ended`))]);
    },
    kill: () => child.kill('SIGKILL') && once(child, 'exit'),
    async call(path, body, headers) {
      const address = existsSync(`${file}.url`) ? readFileSync(`${file}.url`, 'utf8').trim() : `http://127.0.0.1:${port}`;
      const answer = await fetch(address + path,
        { method: body ? 'POST' : 'GET', body: JSON.stringify(body), headers: { Connection: 'close', ...headers } });
      return { status: answer.status, ...await answer.json() };
    },
  };
  await it.start();
  return it;
}

before(async () => {
  mint = await program('test-mint.js');
  proxy = createServer((request, response) => request.pipe(httpRequest(
    { host: '127.0.0.1', port: mint.port, path: request.url, method: request.method, agent: false }, async answer => {
      const instead = request.url === '/v1/swap' && afterNextSwap;
      if (!instead) return answer.pipe(response.writeHead(answer.statusCode, answer.headers));
      afterNextSwap = undefined;
      answer.resume();
      await instead();
      response.destroy();
    }).on('error', () => response.destroy())));
  mintUrl = `http://127.0.0.1:${await listening(proxy)}`;
  payer = await program('wallet.js', '--mint', mintUrl);
  payee = await program('wallet.js', '--mint', mintUrl);
  assert.equal((await payer.call('/deposit', await mint.call('/faucet', { amount: 1000, mint: mintUrl }))).received, 1000);
});

after(async () => {
  await Promise.all([mint, payer, payee].map(each => each?.kill()));
  proxy?.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

async function billFor(amount) {
  const call = { bill: randomBytes(16).toString('hex'), amount, atMost: amount, ...money };
  return { ...call, request: (await payee.call('/bill', call)).request };
}

const balances = () => Promise.all([payer, payee].map(async wallet => (await wallet.call('/balance')).balance));

async function moves(amount, work) {
  const [has, got] = await balances();
  await work();
  assert.deepEqual(await balances(), [has - amount, got + amount]);
}

const check = async (bill, proof) => (await payee.call('/check', { ...bill, proof })).paid;

test('a bill is paid once however often it is asked for, and its token pays no other', () => moves(137, async () => {
  const bill = await billFor(137);
  assert.equal((await payee.call('/bill', bill)).request, bill.request);
  const proofs = await Promise.all([1, 2, 3].map(async () => (await payer.call('/pay', bill)).proof));
  assert.equal(new Set(proofs).size, 1);
  assert.deepEqual([await check(bill, proofs[0]), await check(bill, proofs[0])], ['yes', 'yes']);
  assert.equal(await check(await billFor(137), proofs[0]), 'no');
}));

test('wallets that are killed after the mint has swapped lose nothing and pay nothing twice', () => moves(21, async () => {
  const bill = await billFor(21);
  afterNextSwap = payer.kill;
  await assert.rejects(payer.call('/pay', bill));
  await payer.start();
  const { proof } = await payer.call('/pay', bill);
  afterNextSwap = payee.kill;
  await assert.rejects(check(bill, proof));
  await payee.start();
  assert.equal(await check(bill, proof), 'yes');
}));

test('while the mint is away the answer is later', () => moves(5, async () => {
  const bill = await billFor(5);
  await mint.kill();
  assert.equal((await payer.call('/pay', bill)).status, 503);
  await mint.start();
  const { proof } = await payer.call('/pay', bill);
  await mint.kill();
  assert.equal(await check(bill, proof), 'later');
  await mint.start();
  assert.equal(await check(bill, proof), 'yes');
}));

for (const code of [0, 11002, 99999]) {
  test(`a mint's fault with code ${code} means later, unless the token is spent`, () => moves(6, async () => {
    const bill = await billFor(6);
    await mint.call('/fault', { code });
    assert.equal((await payer.call('/pay', bill)).status, 503);
    const { proof } = await payer.call('/pay', bill);
    await mint.call('/fault', { code });
    assert.deepEqual([await check(bill, proof), await check(bill, proof)], ['later', 'yes']);
    await mint.call('/fault', { code });
    assert.equal(await check(await billFor(6), proof), 'no');
  }));
}

test('a refused deposit can be tried again, and counts once', () => moves(4, async () => {
  const { token } = await payer.call('/withdraw', { name: 'april', amount: 4 });
  const deposit = async () => (await payee.call('/deposit', { token })).status;
  await mint.call('/fault', { code: 10001 });
  assert.deepEqual([await deposit(), await deposit(), await deposit()], [402, 200, 200]);
}));

test('a request for too much, for another bill or mint, or none at all is a final no', () => moves(0, async () => {
  const bill = await billFor(8);
  const elsewhere = new PaymentRequest(undefined, bill.bill, 8, 'sat', [`http://127.0.0.1:${mint.port}`]).toEncodedRequest();
  for (const wrong of [{ atMost: 7 }, { atMost: undefined }, { bill: '0'.repeat(32) }, { request: elsewhere }, { request: 'pay me' },
    { currency: 'eur' }, await billFor(1_000_000)]) {
    assert.equal((await payer.call('/pay', { ...bill, ...wrong })).status, 402, JSON.stringify(wrong));
  }
}));

test('a token that is too small, of another mint or none at all has not paid', () => moves(0, async () => {
  const bill = await billFor(8);
  const tokens = await Promise.all([{ amount: 7, mint: mintUrl }, { amount: 8 }].map(async asked => (await mint.call('/faucet', asked)).token));
  for (const proof of [...tokens, 'cashuB', '']) assert.equal(await check(bill, proof), 'no', proof);
}));

test('a withdrawal is the same token under the same name, and not for web pages or without the secret', () => moves(3, async () => {
  const asked = { name: 'may', amount: 3 };
  assert.equal((await payer.call('/withdraw', { ...asked, name: 'june' }, { Origin: 'null' })).status, 403);
  for (const path of ['/withdraw', `/${'0'.repeat(32)}/withdraw`]) {
    assert.equal((await fetch(`http://127.0.0.1:${payer.port}${path}`, { method: 'POST', body: JSON.stringify(asked) })).status, 403);
  }
  const { token } = await payer.call('/withdraw', asked);
  assert.equal((await payer.call('/withdraw', asked)).token, token);
  assert.equal((await payee.call('/deposit', { token })).received, 3);
}));

test('a token that is locked to a key has not paid', () => moves(0, async () => {
  const lockTo = '0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798';
  const { token } = await mint.call('/faucet', { amount: 8, mint: mintUrl, lockTo });
  assert.equal(await check(await billFor(8), token), 'no');
  assert.equal((await payee.call('/deposit', { token })).status, 402);
}));

test("an amount that only covers the mint's fee is neither paid nor accepted", async t => {
  const charging = await program('test-mint.js', '--fee', '100');
  t.after(charging.kill);
  const wallet = await program('wallet.js', '--mint', `http://127.0.0.1:${charging.port}`);
  t.after(wallet.kill);
  const bill = async amount => {
    const call = { bill: randomBytes(16).toString('hex'), amount, atMost: amount, ...money };
    return { ...call, request: (await wallet.call('/bill', call)).request };
  };
  assert.equal((await wallet.call('/deposit', await charging.call('/faucet', { amount: 64 }))).received, 63);

  assert.equal((await wallet.call('/pay', await bill(1))).status, 402);
  assert.equal((await wallet.call('/withdraw', { name: 'dust', amount: 1 })).status, 402);
  const { token } = await charging.call('/faucet', { amount: 1 });
  assert.equal((await wallet.call('/check', { ...await bill(1), proof: token })).paid, 'no');
  assert.equal((await wallet.call('/balance')).balance, 63);

  const two = await bill(2);
  assert.equal((await wallet.call('/check', { ...two, proof: (await wallet.call('/pay', two)).proof })).paid, 'yes');
});
