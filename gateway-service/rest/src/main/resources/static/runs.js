// Running capsules, and checking the runs of others.

import { List } from './list.js';
import { action, api, byId, facts, made, row, showDetails } from './page.js';

const SHOWN_CHARACTERS = 100_000;
const output = text => made('pre', text.slice(0, SHOWN_CHARACTERS) || '(nothing)');
const outcome = run => run.failure ?? (run.state === 'ended' ? `exit code ${run.exitCode}` : 'running');

async function showRun(run) {
  const path = `runs/${run.runId}`;
  while (run.state === 'running') run = await api(`${path}?wait=true`);
  showDetails('A run', facts([['capsule', run.capsuleId], ['outcome', outcome(run)], ['steps', `${run.steps} of ${run.mostSteps}`]]),
    output(await api(`${path}/output`) + await api(`${path}/output?errors=true`)));
}

/** Shows what it asks for; nothing runs before the reader says so. */
export async function openCapsule({ capsuleId, name }) {
  const path = `capsules/${capsuleId}`;
  const { kind, asks, memoryMib } = await api(`${path}/inspection`, { method: 'POST' });
  const begin = what => api(`${path}/${what}?allow=${asks}`, { method: 'POST' });
  showDetails(name,
    facts([['kind', kind], ['asks for', asks.join(', ') || 'nothing'],
      kind === 'site' ? ['over the proxy', `${capsuleId}.capsule.mesh`] : ['memory', `${memoryMib} MiB at most`]]),
    kind === 'program'
      ? action('Run', name, () => begin('runs').then(showRun))
      : action('Serve', name, () => begin('service').then(() => byId('details').close())));
}

export const rerunButton = id => action('Run it again', 'and compare', async () => {
  const { verdict, sentence } = await api(`receipts/${id}/rerun`, { method: 'POST' });
  showDetails(verdict.replace('-', ' '), made('p', sentence));
});

function runningRow({ capsuleId, reported, kind, address }) {
  const path = `runtime/capsules/${capsuleId}`, name = capsuleId.slice(0, 8);
  return row(made('code', name), reported ? 'reported' : kind, made('code', address, 'whole'), [
    address ? action('Log', name, async () => showDetails('Log', output((await api(`${path}/logs`)).slice(-SHOWN_CHARACTERS)))) : '',
    action('Stop', name, () => api(path, { method: 'DELETE' }))]);
}

const running = new List(byId('running'), { first: Infinity, row: runningRow });
const runs = new List(byId('runs'), {
  first: 3,
  row: run => row(made('code', run.capsuleId.slice(0, 8)), new Date(run.startedAtMillis).toLocaleTimeString(), outcome(run),
    [action('Output', run.capsuleId.slice(0, 8), () => showRun(run))]),
});
runs.onMore(refreshRunning);

export async function refreshRunning() {
  const [now, past] = await Promise.all([api('runtime/capsules'), api('runs')]);
  byId('running-box').hidden = now.total + past.total === 0;
  running.show(now);
  runs.show(past);
}
