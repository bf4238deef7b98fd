import { send } from '../api.js';
import { brief, time } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer, useList } from '../polling.js';
import { Action } from '../ui/action.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { outcome, showLog, showRun } from './run-dialogs.js';

/** @param {Api.Running} running */
const runningRow = ({ capsuleId, reported, kind, address }) => html`
  <tr key=${capsuleId}>
    <td><code>${brief(capsuleId)}</code></td><td>${reported ? 'reported' : kind}</td><td class="whole">${address}</td>
    <td class="actions">
      ${address && html`<${Action} readOnly label="Log" about=${brief(capsuleId)} work=${() => showLog(capsuleId)} />`}
      <${Action} label="Stop" about=${brief(capsuleId)} work=${() => send('DELETE', `runtime/capsules/${capsuleId}`)} />
    </td>
  </tr>`;

/** @param {Api.Run} run */
const runRow = run => html`
  <tr key=${run.runId}>
    <td><code>${brief(run.capsuleId)}</code></td><td>${time(run.startedAtMillis)}</td><td>${outcome(run)}</td>
    <td class="actions"><${Action} readOnly label="Output" about=${brief(run.capsuleId)} work=${() => showRun(run)} /></td>
  </tr>`;

export function Running() {
  const running = useList('runtime/capsules');
  const runs = useAnswer('runs');
  return Boolean(running.total || runs?.total) && html`
    <${Panel} title="Running">
      <${Table} id="running" label="Running now" ...${running} row=${runningRow} />
      <${Table} id="runs" label="Runs" items=${runs?.items} first=${3} row=${runRow} />
    <//>`;
}
