// A wallet program for a node: its three calls, and three for the operator. See README.md.

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { decodePaymentRequest, normalizeMintUrl, PaymentRequest } from '@cashu/cashu-ts';
import { fail, hash, Refusal, serve } from './loopback.js';
import { Purse } from './purse.js';

const METHOD = 'cashu';
const USAGE = 'node wallet.js --mint URL [--port 8650] [--file wallet.json] [--currency sat]';

function options() {
  try {
    const text = fallback => ({ type: 'string', default: fallback });
    const { values } = parseArgs({ options: { mint: text(''), port: text('8650'), file: text('wallet.json'), currency: text('sat') } });
    if (!/^[1-9]\d*$/.test(values.port) || values.port > 65535) throw new Error('the port is 1 to 65535');
    return { ...values, mint: normalizeMintUrl(values.mint), port: Number(values.port) };
  } catch (error) {
    fail(`${error.message}\n${USAGE}`);
  }
}

const { mint, currency, port, file } = options();
let purse;

/** Whoever can call the wallet can spend from it, so its address has a secret path, in a file for its owner alone. */
function secretPath() {
  const addressFile = `${file}.url`;
  if (!existsSync(addressFile)) {
    writeFileSync(addressFile, `http://127.0.0.1:${port}/${randomBytes(16).toString('hex')}\n`, { mode: 0o600, flush: true });
  }
  const path = readFileSync(addressFile, 'utf8').match(/\/[0-9a-f]{32}\b/)?.[0];
  if (!path) throw new Error(`${addressFile} holds no address; delete it, and a new one is made`);
  return path;
}

function coins(amount) {
  if (!Number.isSafeInteger(amount) || amount < 1) throw new Refusal(400, 'an amount is a whole number above 0');
  return amount;
}

/** @param status of the answer to a call for other money than this wallet has */
function billOf(call, status) {
  if (!/^[0-9a-f]{32}$/.test(call.bill)) throw new Refusal(400, 'bill is 32 hexadecimal digits');
  if (call.method !== METHOD || call.currency !== currency) throw new Refusal(status, `this wallet has ${currency} by ${METHOD}`);
  return call.bill;
}

/** The request is a peer's: it decides how much is paid, within the node's limit, and never which mint is called. */
function askedBy({ bill, request, atMost }) {
  let asked;
  try {
    asked = decodePaymentRequest(request);
    if (asked.id === bill && asked.unit === currency && !asked.nut10 && asked.includesMint(mint) && asked.amount.inRange(1, atMost)) {
      return asked.amount.toNumber();
    }
  } catch {
    // Refused like any other.
  }
  throw new Refusal(402, `the request is not one for this bill, for ecash of ${mint} and for at most ${atMost} ${currency}`);
}

function unlessRefused(result) {
  if (result.refused) throw new Refusal(402, result.refused);
  return result;
}

serve(port, {
  // A payment request (NUT-18), made of the call alone, so that it is the same each time.
  'POST /bill': call =>
    ({ request: new PaymentRequest(undefined, billOf(call, 400), coins(call.amount), currency, [mint], undefined, true).toEncodedRequest() }),

  'POST /pay': async call => ({ proof: unlessRefused(await purse.send(`pay ${billOf(call, 402)}`, askedBy(call))).token }),

  'POST /check': async call => {
    const name = `check ${billOf(call, 400)} ${hash(call.proof)}`, amount = coins(call.amount);
    try {
      return { paid: (await purse.receive(name, String(call.proof), amount)).refused ? 'no' : 'yes' };
    } catch (error) {
      console.error(`${name}: later, ${JSON.stringify(error.message)}`);
      return { paid: 'later' };
    }
  },

  'GET /balance': () => ({ balance: purse.balance, currency }),

  'POST /deposit': async ({ token }) => unlessRefused(await purse.deposit(`deposit ${hash(token)}`, String(token))),

  'POST /withdraw': async ({ name, amount }) => {
    if (typeof name !== 'string') throw new Refusal(400, 'give the withdrawal a name; under it, it can be asked for again');
    return unlessRefused(await purse.send(`withdraw ${name}`, coins(amount)));
  },
}, () => {
  // Only now: a file keeps its port, so the port is the lock that keeps a second process off it.
  try {
    purse = new Purse(file, { mint, currency, port });
    return secretPath();
  } catch (error) {
    fail(error.message);
  }
});
