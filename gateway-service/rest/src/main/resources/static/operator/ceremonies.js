import { brief } from '../format.js';
import { html } from '../libraries.js';
import { useAnswer } from '../polling.js';
import { Action } from '../ui/action.js';
import { showDialog } from '../ui/dialog.js';
import { Panel } from '../ui/panel.js';
import { Table } from '../ui/table.js';
import { Ceremony } from './ceremony.js';

/** @param {Api.Ceremony} ceremony */
function row(ceremony) {
  const { ceremonyId, circuit, state, contributions, participants } = ceremony;
  const show = () => void showDialog('A ceremony: who makes the key, and how far they are',
    html`<${Ceremony} listed=${ceremony} />`, { id: 'ceremony' });
  return html`
    <tr key=${ceremonyId}>
      <td class="name">${circuit || 'unknown'}</td><td>${state}</td><td>${contributions.length} of ${2 * participants.length}</td>
      <td class="actions"><${Action} readOnly label="Show" about="ceremony ${brief(ceremonyId)}" work=${show} /></td>
    </tr>`;
}

export function Ceremonies() {
  const items = useAnswer('ceremony')?.items ?? [];
  return items.length > 0 && html`
    <${Panel} title="Ceremonies">
      <${Table} id="ceremonies" label="Ceremonies" columns=${['Circuit', 'State', 'Turns', '']} items=${items} row=${row} />
    <//>`;
}
