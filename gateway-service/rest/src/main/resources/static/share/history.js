import { get, send } from '../api.js';
import { contentSize, date, plural, size } from '../format.js';
import { html } from '../libraries.js';
import { usePoll } from '../polling.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { Item } from '../ui/item.js';
import { List } from '../ui/list.js';
import { Availability } from './availability.js';

/**
 * The versions of a named zone that can be shared again.
 * @param {{zoneId: string}} props
 */
export function History({ zoneId }) {
  /** @type {[Api.History, Api.Zone] | []} */
  const [history, zone] = usePoll(() => Promise.all([get(`zones/${zoneId}/history`), get(`zones/${zoneId}`)]), zoneId) ?? [];

  /** @param {Api.KeptVersion} kept */
  const row = kept => html`
    <${Item} key=${kept.version} icon="folder" title="Version ${kept.version}" aside=${contentSize(kept)}
      detail="${kept.current ? 'Current, shared' : 'Shared'} on ${date(kept.sharedAtMillis)}">
      ${!kept.current && html`
        <${ConfirmedAction} label="Restore" about="version ${kept.version}" work=${() => send('POST', `zones/${zoneId}/history/${kept.version}/restore`)}
          consequence="Everyone who has the link gets these files again. Your own folder stays as it is." />`}
    <//>`;

  return html`
    ${zone && html`<${Availability} zone=${zone} />`}
    <${List} items=${history?.versions} row=${row} empty="This node has no version on its disk." />
    ${history && html`<p class="quiet">Replaced versions stay on this node for ${plural(history.keptDays, 'day')}, within ${size(history.budgetBytes)}. Readers cannot get them.</p>`}`;
}
