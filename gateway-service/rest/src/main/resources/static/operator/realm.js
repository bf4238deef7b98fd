import { ago, brief, plural, sentence } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Facts } from '../ui/facts.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

const POLL_MILLIS = 5000;

/** @type {Record<string, string>} */
const STATES = { lacking: 'lacks the preferred key', extra: 'also accepts another key', excluded: 'is locked out' };

/** @param {Api.RealmMember} member */
const rank = ({ state }) => Object.keys(STATES).indexOf(state);

/**
 * Returns the level and the sentence for the progress of a change of key.
 * @param {Api.Realm} realm
 */
export function keyProgress({ members }) {
  const counted = (/** @type {string} */ state) => members.filter(each => each.state === state).length;
  if (counted('lacking')) return ['warn', `${plural(counted('lacking'), 'node still lacks', 'nodes still lack')} the preferred key.`];
  if (counted('extra')) return ['warn', `${plural(counted('extra'), 'node accepts', 'nodes accept')} a key that this node does not list.`];
  return counted('current') ? ['good', `${plural(counted('current'), 'other node has', 'other nodes have')} the preferred key.`] : ['', 'No other member is known.'];
}

/** @param {Api.RealmMember} member */
const row = ({ node, state, keys, linked, reportedAtMillis }) => html`
  <tr key=${node}>
    <td><code title=${node}>${brief(node)}</code> ${STATES[state] ?? state}
      <p class="quiet">${linked ? 'connected' : reportedAtMillis && `reported ${ago(reportedAtMillis)}`}</p></td>
    <td>${keys.map(key => html`<p><code>${key}</code></p>`)}</td>
  </tr>`;

export function Realm() {
  const realm = useAnswer('realm', POLL_MILLIS);
  if (!realm) return null;
  const [level, progress] = keyProgress(realm);
  const differing = realm.members.filter(each => each.state !== 'current').sort((a, b) => rank(a) - rank(b));
  return html`
    <${Panel} id="realm" title="Closed mesh" hint="Only nodes with a realm key can join. The page shows only the keys’ fingerprints.">
      ${realm.fileProblem && html`<p class="note bad">${sentence(realm.fileProblem)}</p>`}
      <${Facts} of=${{ 'preferred key': realm.keys[0], 'also accepted': realm.keys.slice(1).join(', ') || null }} />
      <p class="state ${level}">${progress}</p>
      ${!realm.complete && html`<p class="note warn">The table of members is full, so some nodes are not counted.</p>`}
      <${Table} id="realm-members" label="Nodes with other keys" columns=${['Node', 'Its keys']} items=${differing} first=${8} row=${row} />
    <//>`;
}
