import { ApiError, get, send } from '../api.js';
import { html, useRef } from '../libraries.js';
import { usePoll } from '../polling.js';
import { Progress } from '../ui/progress.js';

const POLL_MILLIS = 500;

/** @param {unknown} error */
function asFailed(error) {
  if (!(error instanceof ApiError)) throw error;
  return { state: 'failed', sentBytes: 0, failure: error.message };
}

/** @param {{read: Api.Read}} props */
export function DownloadProgress({ read }) {
  const path = `reads/${read.readId}`;
  const last = useRef(/** @type {Api.Download} */ ({ state: 'waiting', sentBytes: 0 }));
  const cancelled = useRef(false);
  function cancel() {
    cancelled.current = true;
    return send('DELETE', `${path}/download`);
  }
  const { state, sentBytes, failure } = usePoll(async () => {
    // A failure is not final: the browser may try again.
    if (!['done', 'cancelled'].includes(last.current.state)) last.current = await get(`${path}/progress`).catch(asFailed);
    return last.current;
  }, path, POLL_MILLIS) ?? last.current;
  switch (state) {
    case 'done': return html`<p role="status" class="state good">${cancelled.current ? 'It was too late to cancel.' : 'Done.'} It is in your browser’s downloads.</p>`;
    case 'cancelled': return html`<p role="status" class="state">Cancelled.</p>`;
    case 'failed': return html`<p role="alert" class="note bad"><strong>The download was interrupted</strong>${failure}</p>`;
    default: return html`
      <${Progress} label="Downloading" doneBytes=${sentBytes} totalBytes=${read.bytes} onCancel=${cancel} />`;
  }
}
