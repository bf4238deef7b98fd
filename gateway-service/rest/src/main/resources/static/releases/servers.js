import { send } from '../api.js';
import { ago, brief, capitalised, count, date, plural, sentence } from '../format.js';
import { html, useState } from '../libraries.js';
import { useOutcome } from '../polling.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { Failure } from '../ui/failure.js';
import { withControls } from '../ui/controls.js';
import { Field } from '../ui/field.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { versionOf } from './version.js';

// Each reading asks the zone's directories and mirrors.
const POLL_MILLIS = 4000;
const FIRST_ROWS = 6;

/** The states that need attention come first. */
const STATES = new Map([
  ['failed', { level: 'bad', words: 'failed' }],
  ['silent', { level: 'warn', words: 'silent' }],
  ['behind', { level: 'idle', words: 'behind' }],
  ['waiting', { level: 'idle', words: 'waiting' }],
  ['updating', { level: 'active', words: 'updating' }],
  ['current', { level: 'good', words: 'up to date' }],
]);
const byName = new Intl.Collator('en', { numeric: true });

/** @param {Api.RolloutServer[]} servers */
const grouped = servers => [...STATES]
  .map(([state, look]) => ({ ...look, members: servers.filter(each => each.state === state).sort((a, b) => byName.compare(a.name, b.name)) }))
  .filter(group => group.members.length > 0);

/** @param {{groups: ReturnType<typeof grouped>}} props */
const Bar = ({ groups }) => html`
  <div class="bar" aria-hidden="true">${groups.map(({ level, members }) => html`<i class=${level} style=${{ flexGrow: members.length }} />`)}</div>
  <ul class="tally quiet">${groups.map(({ level, words, members }) => html`<li class="state ${level}">${count(members.length)} ${words}</li>`)}</ul>`;

/**
 * @param {string} label
 * @param {Api.RolloutServer & {level: string, words: string}} server
 */
const row = (label, { id, name, node, state, level, words, running, version, reason, reportedAtMillis, cloned }) => html`
  <tr key=${id}>
    <td class="lead" title=${node}><bdi>${name}</bdi> <code class="quiet">${brief(node)}</code>${cloned && html` <span class="badge">Cloned</span>`}</td>
    <td><p class="state ${level}">${capitalised(words)}</p></td>
    <td class="free" data-label="Runs">${running ? versionOf({ version, capsuleId: running }) : 'nothing'}</td>
    <td class="quiet" title=${date(reportedAtMillis)}>${ago(reportedAtMillis)}</td>
    <td class="actions">
      ${(state === 'silent' || state === 'failed') && html`
        <${ConfirmedAction} label="Forget" about=${name} work=${() => send('POST', `rollouts/${label}/forget`, { servers: [id] })}
          consequence="The server leaves this list until it reports again." />`}
    </td>
  </tr>
  ${reason && html`<tr key="${id} reason" class="reason ${level}"><td colspan="5"><bdi>${sentence(reason)}</bdi></td></tr>`}`;

/** @param {{status: Api.RolloutStatus, search: string, onSearch: (text: string) => void}} props */
function Reports({ status: { name, servers }, search, onSearch }) {
  const groups = grouped(servers);
  const found = groups.flatMap(({ members, ...look }) => members.map(server => ({ ...server, ...look })))
    .filter(each => [each.name, brief(each.node), each.words, each.version].join('\n').toLowerCase().includes(search.trim().toLowerCase()));
  return html`
    <${Bar} groups=${groups.toReversed()} />
    ${(servers.length > FIRST_ROWS || search) && html`
      <div class="fields">
        <${Field} type="search" label="Find servers by name, state or version" value=${search}
          onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ event) => onSearch(event.currentTarget.value)} />
      </div>`}
    <${Table} id="servers" label="Servers" columns=${['Server', 'State', 'Runs', 'Reported', '']} items=${found} first=${FIRST_ROWS}
      row=${(/** @type {typeof found[0]} */ server) => row(name, server)} empty="No server matches." />`;
}

/**
 * Says how far a rollout has come. If reports may be missing, the node's own summary explains why.
 * @param {Api.RolloutStatus} status
 */
export function progressOf({ servers, current, state, overflow, storesAsked, storesRead, summary, missing, unaccepted }) {
  const unexplained = state === 'pending' && current > 0 && current === servers.length;
  if (overflow || unexplained || missing?.length > 0 || storesRead < storesAsked) return withControls(summary);
  if (servers.length === 0 && unaccepted.length > 0) return 'No accepted server has reported.';
  if (servers.length === 0) return 'No server has reported. A server appears here if it follows the label and chooses to report its progress.';
  return `This release runs on ${count(current)} of ${plural(servers.length, 'reporting server')}.`;
}

/**
 * @param {string} label
 * @param {Api.RolloutServer} server
 */
const unacceptedRow = (label, { id, name, node, state }) => html`
  <tr key=${id}>
    <td class="lead" title=${node}><bdi>${name}</bdi> <code class="quiet">${brief(node)}</code></td>
    <td><p class="state">${capitalised(STATES.get(state)?.words ?? state)}, but not counted</p></td>
    <td class="actions">
      <${ConfirmedAction} harmless label="Accept" about=${name} work=${() => send('POST', `rollouts/${label}/accept`, { add: [node] })}
        consequence=${[
          `Anybody can report under this name, so check that the node ${node} is yours. Its reports can then complete or fail a rollout.`,
          `Every later rollout of ${label} waits for this server, and counts only accepted ones.`,
        ]} />
    </td>
  </tr>`;

/** @param {{name: string, capsuleId: string}} props */
export function Servers({ name, capsuleId }) {
  /** @type {{value?: Api.RolloutStatus, error?: Error}} */
  const { value: status, error } = useOutcome(`rollouts/${name}/status?peek=true`, capsuleId, POLL_MILLIS);
  const [search, setSearch] = useState('');
  // The reports about an earlier release must not make this one look complete.
  const fresh = status?.capsuleId === capsuleId;
  return html`
    <${Panel} id="progress" title="Servers" hint=${fresh ? progressOf(status) : 'The node is collecting the reports…'}>
      <${Failure} error=${error} />
      ${status && status.servers.length > 0 && html`
        <div class=${fresh && !error ? 'stack' : 'stack outdated'}><${Reports} status=${status} search=${search} onSearch=${setSearch} /></div>`}
      ${status && status.unaccepted.length > 0 && html`
        <p class="note warn">
          <strong>${plural(status.unaccepted.length, 'server is', 'servers are')} not accepted</strong>
          ${status.accepted.length > 0 ? 'This label counts only the servers that you have accepted.' : 'This release is public, so a server counts only once you have accepted it.'}
        </p>
        <${Table} id="unaccepted" label="Servers that do not count" columns=${['Server', 'State', '']} items=${status.unaccepted} first=${FIRST_ROWS}
          row=${(/** @type {Api.RolloutServer} */ server) => unacceptedRow(name, server)} />`}
    <//>`;
}
