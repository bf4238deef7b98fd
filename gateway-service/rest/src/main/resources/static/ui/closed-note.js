import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';

// Only a restart can open or close the mesh.
const POLL_MILLIS = 60_000;

export const useClosed = () => useAnswer('status', POLL_MILLIS)?.closed;

/** @param {{noun: string}} props */
export const KeyNeeded = ({ noun }) => useClosed() && html`
  <p class="note">This mesh is closed. The other node also needs the realm key, which the ${noun} does not contain.</p>`;

export const KeyBypassed = () => useClosed() && html`<p class="note warn">This mesh is closed, but browsers can read this link without the realm key.</p>`;
