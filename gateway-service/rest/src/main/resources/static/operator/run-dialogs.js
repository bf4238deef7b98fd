import { get, send } from '../api.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { closeDialog, showDialog } from '../ui/dialog.js';
import { Facts } from '../ui/facts.js';

const MAX_CHARS = 100_000;

/** @param {string} text */
const output = text => html`<pre>${text || '(nothing)'}</pre>`;

/** @param {Api.Run} run */
export const outcome = run => run.failure ?? (run.state === 'ended' ? `exit code ${run.exitCode}` : 'running');

/** @param {string} capsuleId */
export async function showLog(capsuleId) {
  showDialog('Log', output((await get(`runtime/capsules/${capsuleId}/logs`)).slice(-MAX_CHARS)));
}

/** @param {Api.Run} run */
export async function showRun(run) {
  const path = `runs/${run.runId}`;
  while (run.state === 'running') run = await get(`${path}?wait=true`);
  const text = await get(`${path}/output`) + await get(`${path}/output?errors=true`);
  showDialog('A run', html`
    <${Facts} of=${{ capsule: run.capsuleId, outcome: outcome(run), steps: `${run.steps} of ${run.mostSteps}` }} />
    ${output(text.slice(0, MAX_CHARS))}`);
}

/**
 * Shows what a capsule asks for; nothing runs before the user says so.
 * @param {Api.Capsule} capsule
 */
export async function showRunnable({ capsuleId, name }) {
  const { kind, asks, memoryMib } = await send('POST', `capsules/${capsuleId}/inspection`);
  /** @param {string} what */
  const start = what => send('POST', `capsules/${capsuleId}/${what}?allow=${asks}`);
  const more = kind === 'site' ? { 'over the proxy': `${capsuleId}.capsule.mesh` } : { memory: `${memoryMib} MiB at most` };
  showDialog(name, html`
    <${Facts} of=${{ kind, 'asks for': asks.join(', ') || 'nothing', ...more }} />
    ${kind === 'program'
      ? html`<${Action} label="Run" about=${name} work=${() => start('runs').then(showRun)} />`
      : html`<${Action} label="Serve" about=${name} work=${() => start('service').then(() => closeDialog())} />`}`);
}
