import { html } from '../libraries.js';
import { Facts } from './facts.js';

/** @param {Api.AttachedProof} proof */
function verdict({ state, problem, trusted }) {
  if (state === 'missing') return 'The publisher attached a proof. This node will get and check it when it fetches the capsule.';
  if (state === 'refused') return `The attached proof cannot be relied on: ${problem}.`;
  const holds = state === 'bound' ? 'The proof holds for these bytes.' : 'The proof holds. This node will compare it with the bytes when it fetches them.';
  return trusted
    ? `${holds} This node’s settings trust its key or program.`
    : `${holds} Nobody here has chosen to trust its key or program, and anybody can make one. Compare its name with one that you trust.`;
}

/**
 * Says which key a capsule's proof uses, and what that is worth here.
 * @param {{proof: Api.AttachedProof}} props
 */
export const AttachedProof = ({ proof }) => html`
  <p class=${proof.trusted ? 'note' : 'note warn'}>${verdict(proof)}</p>
  ${proof.name && html`
    <${Facts} of=${{ Name: proof.name, System: proof.system, 'SHA-256': proof.contentHash, Inputs: proof.inputs.join(', ') || null, Journal: proof.journal }} />`}`;
