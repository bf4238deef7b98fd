import { send } from '../api.js';
import { contentSize } from '../format.js';
import { OpenSite } from '../get/open-site.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { showDialog } from '../ui/dialog.js';
import { Item } from '../ui/item.js';
import { List } from '../ui/list.js';
import { Panel } from '../ui/panel.js';
import { Availability, hasEnded } from './availability.js';
import { History } from './history.js';
import { ShareLink } from './share-link.js';
import { titleOf } from './titles.js';

/** @param {Api.Zone} zone */
function row(zone) {
  const title = titleOf(zone);
  return html`
    <${Item} key=${zone.zoneId} icon=${zone.entries === 1 ? 'file' : 'folder'} title=${title} aside=${contentSize(zone)}
      detail=${html`<${Availability} zone=${zone} />`}>
      <${Action} label="Link" about="to ${title}" work=${() => void showDialog(title, html`<${ShareLink} zone=${zone} />`)} />
      <${OpenSite} target=${zone.link} about=${title} />
      ${zone.name && !hasEnded(zone) && html`
        <${Action} label="History" about="of ${title}" work=${() => void showDialog(`History of ${title}`, html`<${History} zoneId=${zone.zoneId} />`)} />`}
      <${ConfirmedAction} label="Withdraw" about=${title} work=${() => send('POST', `zones/${zone.zoneId}/withdraw`)}
        consequence="The link stops working, and mirrors delete their copies. What people have downloaded stays with them." />
    <//>`;
}

/** @param {{zones?: Api.Zone[]}} props */
export function MyShares({ zones }) {
  const live = zones?.filter(zone => !hasEnded(zone) || (zone.state === 'withdrawn' && zone.warnings.length > 0)).sort((a, b) => b.expiresAtMillis - a.expiresAtMillis);
  return html`
    <${Panel} id="my-shares" title="My shares">
      <${List} items=${live} row=${row} empty="Nothing is shared. Your links appear here until they expire or you withdraw them." />
    <//>`;
}
