// A mint for trying the wallet out: real blind signatures and a list of spent notes (NUT-01 to 03, 06, 07, 09), no
// Lightning. It gives ecash to whoever asks, so its ecash is worth nothing.

import { randomBytes } from 'node:crypto';
import { parseArgs } from 'node:util';
import {
  createBlindSignature, createNewMintKeys, getEncodedToken, hashToCurve, OutputData, pointFromHex, serializeMintKeys,
  verifyUnblindedSignature,
} from '@cashu/cashu-ts';
import { load, Refusal, save, serve } from './loopback.js';

const { port, file, fee } = parseArgs({
  options: {
    port: { type: 'string', default: '3338' },
    file: { type: 'string', default: 'test-mint.json' },
    // The fee for each note that is spent, in thousandths of a sat. Nutshell's default is 100.
    fee: { type: 'string', default: '0' },
  },
}).values;

const state = load(file, { seed: randomBytes(32).toString('hex'), spent: {}, signed: {} });
save(file, state);
const { keysetId: id, pubKeys, privKeys } = createNewMintKeys(24, Buffer.from(state.seed, 'hex'), { input_fee_ppk: Number(fee) });
const keyset = { id, unit: 'sat', active: true, input_fee_ppk: Number(fee) };
const keys = { ...keyset, keys: serializeMintKeys(pubKeys) };

const bytes = text => new TextEncoder().encode(text);
const pointOf = note => hashToCurve(bytes(note.secret)).toHex(true);
const total = parts => parts.reduce((sum, part) => sum + Number(part.amount), 0);

function keyFor(part) {
  if (part.id !== id || !Object.hasOwn(privKeys, String(part.amount))) throw new Refusal(400, 'no such key', 12001);
  return privKeys[String(part.amount)];
}

const sign = output =>
  ({ id, amount: output.amount, C_: createBlindSignature(pointFromHex(output.B_), keyFor(output), id).C_.toHex(true) });

const faults = [];

function swap({ inputs, outputs }) {
  if (faults.length) throw faults.shift();
  const points = inputs.map(pointOf);
  if (!inputs.every(note => verifyUnblindedSignature({ id, secret: bytes(note.secret), C: pointFromHex(note.C) }, keyFor(note)))) {
    throw new Refusal(400, 'a note is not signed by this mint', 10001);
  }
  if (new Set(points).size < points.length || points.some(point => state.spent[point])) throw new Refusal(400, 'a note is spent', 11001);
  // Nutshell has no codes for these two refusals.
  if (!outputs.length) throw new Refusal(400, 'there are no outputs', 0);
  if (inputs.some(note => note.secret.startsWith('['))) throw new Refusal(400, 'a locked note has no witness', 0);
  if (total(inputs) !== total(outputs) + Math.ceil(inputs.length * keyset.input_fee_ppk / 1000)) throw new Refusal(400, 'inputs and outputs differ', 11005);
  const signatures = outputs.map(sign);
  points.forEach(point => { state.spent[point] = true; });
  outputs.forEach((output, i) => { state.signed[output.B_] = signatures[i]; });
  save(file, state);
  return { signatures };
}

serve(Number(port), {
  'GET /v1/info': () => ({
    name: 'test mint', version: 'test-mint/1', contact: [],
    nuts: { 4: { methods: [], disabled: true }, 5: { methods: [], disabled: true }, 7: { supported: true }, 9: { supported: true } },
  }),
  'GET /v1/keysets': () => ({ keysets: [keyset] }),
  'GET /v1/keys': () => ({ keysets: [keys] }),
  [`GET /v1/keys/${id}`]: () => ({ keysets: [keys] }),
  'POST /v1/swap': swap,
  'POST /v1/checkstate': ({ Ys }) => ({ states: Ys.map(Y => ({ Y, state: state.spent[Y] ? 'SPENT' : 'UNSPENT', witness: null })) }),
  'POST /v1/restore': ({ outputs }) => {
    const known = outputs.filter(output => state.signed[output.B_]);
    return { outputs: known, signatures: known.map(output => state.signed[output.B_]) };
  },
  // The next swap fails as Nutshell's do: its internal faults, too, have status 400, with code 0.
  'POST /fault': ({ code = 0 }) => ({ queued: faults.push(new Refusal(400, 'the swap has failed', code)) }),
  // mint: the address under which the wallet knows this mint. lockTo: a public key, without whose signature the notes cannot be spent.
  'POST /faucet': ({ amount, lockTo, mint = `http://127.0.0.1:${port}` }) => {
    const outputs = lockTo ? OutputData.createP2PKData({ pubkey: lockTo }, amount, keys) : OutputData.createRandomData(amount, keys);
    const proofs = outputs.map(output => output.toProof(sign(output.blindedMessage), keys));
    return { token: getEncodedToken({ mint, unit: keyset.unit, proofs }) };
  },
});
