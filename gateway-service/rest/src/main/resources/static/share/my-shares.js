import { send } from '../api.js';
import { contentSize, joined } from '../format.js';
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
import { hasOnlyLabels, labelsOf } from './labels.js';
import { showLink } from './share-link.js';
import { titleOf } from './titles.js';

/** @param {Api.Zone} zone */
export function withdrawalConsequence(zone) {
  const { releases, others } = labelsOf(zone);
  const files = !hasOnlyLabels(zone);
  return [
    `The link stops working for good.${files ? ` This node and the mirrors delete their copies (${contentSize(zone)})${zone.name ? ', and the earlier versions' : ''}.` : ''}`,
    releases.length > 0 && `This ends the releases of ${joined(releases)}. Servers keep what they run, but get no further release or undo, and new servers cannot fetch any. To release again, you must give every server a new link.`,
    others.length > 0 && `The ${others.length > 1 ? 'labels' : 'label'} ${joined(others)} will no longer lead anywhere.`,
    files && 'What people have downloaded stays with them.',
  ];
}

/** @param {Api.Zone} zone */
function row(zone) {
  const title = titleOf(zone);
  const files = !hasOnlyLabels(zone);
  const { releases, others } = labelsOf(zone);
  const detail = html`
    ${releases.length > 0 && html`<p><a href="#releases">Releases</a> of ${joined(releases)}</p>`}
    ${others.length > 0 && html`<p>Labels: ${joined(others)}</p>`}
    <${Availability} zone=${zone} />`;
  return html`
    <${Item} key=${zone.zoneId} icon=${files ? zone.entries === 1 ? 'file' : 'folder' : 'name'} title=${title} aside=${files ? contentSize(zone) : ''} detail=${detail}>
      <${Action} label="Link" about="to ${title}" work=${() => showLink(title, zone)} />
      ${files && html`<${OpenSite} target=${zone.link} about=${title} />`}
      ${files && zone.name && !hasEnded(zone) && html`
        <${Action} label="History" about="of ${title}" work=${() => void showDialog(`History of ${title}`, html`<${History} zoneId=${zone.zoneId} />`)} />`}
      <${ConfirmedAction} label="Withdraw" about=${title} work=${() => send('POST', `zones/${zone.zoneId}/withdraw`)} consequence=${withdrawalConsequence(zone)} />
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
