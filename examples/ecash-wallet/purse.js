// Ecash of one mint. Each payment and each claim is a swap at the mint, under a name, and is on the disk before the mint
// hears of it. Asked again under that name, the purse finishes that swap or repeats its result; it never makes a second.

import {
  deserializeSwapPreview, getEncodedToken, HttpResponseError, MintOperationError, NetworkError, normalizeProofAmounts,
  serializeSwapPreview, setGlobalRequestOptions, StaleKeysetError, sumProofs, Wallet,
} from '@cashu/cashu-ts';
import { load, save } from './loopback.js';

setGlobalRequestOptions({ requestTimeout: 5_000 });

const isOutage = error => error instanceof NetworkError || error instanceof HttpResponseError || !!error.cause && isOutage(error.cause);

/** The mint has changed its keys since the swap was prepared. */
const isStale = error => error instanceof StaleKeysetError || error instanceof MintOperationError && error.code === 12002;

/**
 * The Cashu error codes that condemn the swap itself: notes that are false, spent, doubled, too many, unbalanced, or of a wrong
 * unit or keyset. Any other fault may pass: Nutshell reports a locked database as status 400 with code 0.
 */
const FINAL_CODES = new Set([10001, 11001, 11005, 11007, 11008, 11009, 11010, 11014, 11015, 12001, 12003]);

/** A secret of the form `[kind, conditions]` locks its note to a key or a preimage (NUT-10), and this wallet has neither. */
function isLocked({ secret }) {
  try {
    return Array.isArray(JSON.parse(secret));
  } catch {
    return false;
  }
}

/** Nutshell refuses both kinds of claim with code 0, which looks like a passing fault, so the wallet must recognise them itself. */
function whyUnclaimable({ inputs, keepOutputs }) {
  if (inputs.some(isLocked)) return 'the token is locked, and this wallet cannot unlock it';
  return keepOutputs?.length ? undefined : "the mint's fee would take the whole token";
}

/** Its methods throw where the mint must be asked again later, and answer `{refused: why}` where that would not help. */
export class Purse {
  #file;
  #state;

  /** @param settings mint, currency and port; a file stays with those that it was made with */
  constructor(file, settings) {
    this.#file = file;
    this.#state = load(file, { settings, notes: [], swaps: {}, results: {} });
    if (JSON.stringify(settings) !== JSON.stringify(this.#state.settings)) {
      throw new Error(`${file} was made with ${JSON.stringify(this.#state.settings)}`);
    }
    save(file, this.#state);
  }

  get balance() {
    return sumProofs(normalizeProofAmounts(this.#state.notes)).toNumber();
  }

  /** Answers `{token}`. */
  send(name, amount) {
    return this.#once(name, async mint => {
      const swap = await mint.prepareSwapToSend(amount, this.#state.notes);
      const fee = mint.getFeesForKeyset(swap.sendOutputs.length, swap.keysetId);
      if (fee.greaterThanOrEqual(amount)) throw new Error(`nobody could claim ${amount}, because the mint's fee for that is ${fee}`);
      return swap;
    });
  }

  /** Answers `{received}`, once the mint has given new notes for the token's. */
  receive(name, token, atLeast) {
    return this.#once(name, async mint => {
      const swap = await mint.prepareSwapToReceive(token);
      if (sumProofs(swap.inputs).lessThan(atLeast)) throw new Error(`the token is worth less than ${atLeast}`);
      const hopeless = whyUnclaimable(swap);
      if (hopeless) throw new Error(hopeless);
      return swap;
    });
  }

  /** Like `receive`, but a token that was refused is shown to the mint again. */
  deposit(name, token) {
    if (this.#state.results[name]?.refused) delete this.#state.results[name];
    return this.receive(name, token, 1);
  }

  async #once(name, prepare) {
    const state = this.#state;
    if (state.results[name]) return state.results[name];
    const mint = new Wallet(state.settings.mint, { unit: state.settings.currency });
    await mint.loadMint();
    if (!state.swaps[name]) {
      let swap;
      try {
        swap = await prepare(mint);
      } catch (error) {
        if (isOutage(error)) throw error;
        return this.#end(name, [], { refused: error.message });
      }
      state.swaps[name] = serializeSwapPreview(swap);
      state.notes = state.notes.filter(note => !swap.inputs.some(input => input.secret === note.secret));
      save(this.#file, state);
    }
    return this.#finish(name, mint, deserializeSwapPreview(state.swaps[name]));
  }

  async #finish(name, mint, swap) {
    const sends = swap.sendOutputs?.length > 0;
    let notes;
    try {
      notes = await mint.completeSwap(swap);
    } catch (error) {
      if (!(error instanceof MintOperationError || isStale(error))) throw error;
      // The mint also refuses a swap that it has made already, and whose answer was lost. The states are asked for
      // first: a swap that is under way shows there, and one that is over has its signatures by the time of restoring.
      const { pending, spent, unspent } = await mint.groupProofsByState(swap.inputs);
      if (pending.length) throw error;
      notes = await restored(mint, swap);
      if (!notes && isStale(error)) {
        this.#end(name, sends ? unspent : [], undefined);
        throw error;
      }
      // A file of an earlier version may hold a claim that can never succeed.
      const hopeless = !sends && whyUnclaimable(swap);
      if (!notes && !spent.length && !hopeless && !FINAL_CODES.has(error.code)) throw error;
      if (!notes) return this.#end(name, sends ? unspent : [], { refused: hopeless || error.message });
    }
    const { mint: url, currency: unit } = this.#state.settings;
    return this.#end(name, notes.keep, sends
      ? { token: getEncodedToken({ mint: url, unit, proofs: notes.send }, { removeDleq: true }) }
      : { received: sumProofs(notes.keep).toNumber() });
  }

  #end(name, kept, result) {
    delete this.#state.swaps[name];
    this.#state.notes.push(...kept.map(({ id, amount, secret, C }) => ({ id, amount: amount.toString(), secret, C })));
    this.#state.results[name] = result;
    save(this.#file, this.#state);
    return result;
  }
}

/** The notes of a swap that the mint has made before (NUT-09); undefined if it has not. */
async function restored(mint, { keepOutputs = [], sendOutputs = [], keysetId }) {
  const { outputs, signatures } = await mint.mint.restore({ outputs: [...keepOutputs, ...sendOutputs].map(each => each.blindedMessage) });
  if (!signatures.length) return undefined;
  await mint.ensureOperableKeysets([keysetId]);
  const signed = new Map(outputs.map((output, i) => [output.B_, signatures[i]]));
  const note = output => output.toProof(signed.get(output.blindedMessage.B_), mint.keyChain.getKeyset(keysetId));
  return { keep: keepOutputs.map(note), send: sendOutputs.map(note) };
}
