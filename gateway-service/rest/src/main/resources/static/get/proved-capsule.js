import { apiUrl, send } from '../api.js';
import { html, useState } from '../libraries.js';
import { Action } from '../ui/action.js';
import { AttachedProof } from '../ui/attached-proof.js';

const POLL_MILLIS = 500;

/**
 * A capsule with a proof cannot be streamed, because the node releases no byte until it has checked all of them.
 * @param {{capsule: Api.Capsule, isCurrent: (signal: AbortSignal) => Promise<unknown>}} props
 */
export function ProvedCapsule({ capsule, isCurrent }) {
  const [{ capsuleId, name, held, proof }, setCapsule] = useState(capsule);
  const [transfer, setTransfer] = useState(/** @type {Api.Transfer | undefined} */ (undefined));
  const path = `capsules/${capsuleId}`;

  /** @param {AbortSignal} signal */
  async function fetchAndCheck(signal) {
    /** @type {Api.Transfer} */
    let latest = await send('POST', `${path}/fetch?unlisted=true`, undefined, signal);
    while (latest.state === 'running') {
      setTransfer(latest);
      await new Promise(resolve => void setTimeout(resolve, POLL_MILLIS));
      latest = await send('GET', `transfers/${latest.transferId}`, undefined, signal);
    }
    setTransfer(undefined);
    setCapsule(await send('GET', path, undefined, signal));
    if (latest.failure) throw new Error(latest.failure);
  }

  const download = () => Object.assign(document.createElement('a'), { href: apiUrl(`${path}/content`), download: name }).click();
  const work = async (/** @type {AbortSignal} */ signal) => await isCurrent(signal) && (held ? download() : fetchAndCheck(signal));
  return html`
    ${proof && html`<${AttachedProof} proof=${proof} />`}
    ${transfer && html`<progress aria-label="Fetching ${name}" max=${Math.max(1, transfer.totalBytes)} value=${transfer.doneBytes} />`}
    <div class="buttons"><${Action} kind="primary" label=${held ? 'Download' : 'Fetch and check'} work=${work} /></div>`;
}
