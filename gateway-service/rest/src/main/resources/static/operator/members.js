import { send } from '../api.js';
import { brief, date } from '../format.js';
import { html } from '../libraries.js';
import { useAll } from '../polling.js';
import { Action } from '../ui/action.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';

const ORDER = ['missing', 'stopped', 'banned', 'unlinked', 'linked', 'retired'];

/** @type {Record<string, string>} */
const LEVELS = { missing: 'bad', stopped: 'warn', banned: 'warn', linked: 'good' };

/** @param {Api.Member} member */
function action({ onionAddress, state }) {
  const about = brief(onionAddress);
  const retirement = `members/${onionAddress}/retirement`;
  if (state === 'banned') return html`<${Action} label="Unban" about=${about} work=${() => send('DELETE', `bans/${onionAddress}`)} />`;
  if (state === 'retired') return html`<${Action} label="Expect again" about=${about} work=${() => send('DELETE', retirement)} />`;
  return state !== 'linked' && html`<${Action} label="Retire" about=${about} work=${() => send('PUT', retirement)} />`;
}

/** @param {Api.Member} member */
const row = member => html`
  <tr key=${member.onionAddress}>
    <td><code title=${member.onionAddress}>${brief(member.onionAddress)}</code><p class="quiet">${member.version}</p></td>
    <td><p class="state ${LEVELS[member.state] ?? ''}">${member.state} since ${date(member.sinceMillis)}</p>
      ${member.state !== 'linked' && html`<p class="quiet">${member.sentence}</p>`}</td>
    <td class="actions">${action(member)}</td>
  </tr>`;

export function Members() {
  const members = useAll('members')?.toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state));
  if (!members?.length) return null;
  return html`
    <${Panel} title="Members" hint="These are the nodes of your closed mesh, those that you have named or banned, and those that have invited you or that you have invited.">
      <${Table} id="members" label="Members" columns=${['Node', 'State', '']} items=${members} first=${8} row=${row} />
    <//>`;
}
