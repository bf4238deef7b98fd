import { apiUrl, get, send } from '../api.js';
import { uploadUnchanged } from '../files/changes.js';
import { tar } from '../files/tar.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { closeDialog, showDialog } from '../ui/dialog.js';
import { Facts } from '../ui/facts.js';
import { Field } from '../ui/field.js';
import { Form } from '../ui/form.js';

const MAX_CHARS = 100_000;
const MAX_INPUT_BYTES = 16 << 20;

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
    ${output(text.slice(0, MAX_CHARS))}
    ${(run.outputFiles ?? 0) > 0 && html`<p><a href=${apiUrl(`${path}/files`)} download>Download the output files (${run.outputFiles})</a></p>`}`);
}

/** @param {{capsuleId: string, asks: string[]}} props */
function RunForm({ capsuleId, asks }) {
  /** @param {Record<string, string>} fields */
  async function run(fields) {
    const query = new URLSearchParams({ allow: asks.join(), archive: 'true' });
    for (const name of ['arg', 'env']) {
      for (const line of fields[name].split(/\r?\n/).filter(Boolean)) query.append(name, line);
    }
    const { files } = /** @type {HTMLInputElement} */ (document.getElementById('run-files'));
    const archive = tar([...files ?? []].map(file => ({ path: `in/${file.name}`, file })));
    if (archive.size > MAX_INPUT_BYTES) throw new Error('Choose input files of at most 16 MiB together.');
    await showRun(await uploadUnchanged(`capsules/${capsuleId}/runs?${query}`, archive, [...files ?? []]));
  }
  return html`
    <${Form} id="run-form" label="Run" work=${run}>
      <${Field} label="Arguments, one per line" name="arg" tag="textarea" />
      <${Field} label="Environment, NAME=value per line" name="env" tag="textarea" />
      <${Field} label="Files for /in" id="run-files" type="file" multiple />
    <//>`;
}

/**
 * Shows what a capsule asks for; nothing runs before the user says so.
 * @param {Api.Capsule} capsule
 */
export async function showRunnable({ capsuleId, name }) {
  const { kind, asks, memoryMib } = await send('POST', `capsules/${capsuleId}/inspection`);
  const serve = () => send('POST', `capsules/${capsuleId}/service?allow=${asks}`);
  const more = kind === 'site' ? { 'over the proxy': `${capsuleId}.capsule.mesh` } : { memory: `${memoryMib} MiB at most` };
  showDialog(name, html`
    <${Facts} of=${{ kind, 'asks for': asks.join(', ') || 'nothing', ...more }} />
    ${asks.includes('unconfined') && html`<p>This system has no sandbox for programs, so a fault of the WebAssembly engine would expose the node's keys.
      Go on only if you trust this program.</p>`}
    ${kind === 'program'
      ? html`<${RunForm} capsuleId=${capsuleId} asks=${asks} />`
      : html`<${Action} label="Serve" about=${name} work=${() => serve().then(() => closeDialog())} />`}`);
}
