import { list, send } from '../api.js';
import { html } from '../libraries.js';
import { useOutcome, usePoll } from '../polling.js';
import { Action } from '../ui/action.js';
import { KeyBypassed, useClosed } from '../ui/closed-note.js';
import { closeDialog, showDialog } from '../ui/dialog.js';
import { SecretText } from '../ui/secret-text.js';
import { Availability } from './availability.js';

// Each reading asks the mirrors, and so tells the node if one has revoked its ticket or deleted a copy.
const MIRRORS_POLL_MILLIS = 30_000;

/** @type {Record<string, string>} */
const READERS = {
  internet: 'Anybody who has the link can get it.',
  ipv6: 'Only people with IPv6 can get it, and only if no firewall is in the way.',
  overlay: 'Only people who use the same overlay network, such as Tor, can get it.',
  local: 'Nobody outside this network can reach this link.',
  mesh: 'Only people whose node is in your mesh can get it.',
};

/** @param {{reach: string}} props */
const Readers = ({ reach }) => html`
  <p class="state ${reach === 'internet' ? 'good' : 'warn'}">
    ${READERS[reach]}${useClosed() && ' This mesh is closed, so their node also needs the realm key, which the link does not contain.'}
  </p>`;

/** @param {Api.Zone} zone */
async function invite({ zoneId }) {
  /** @type {Api.Zone} */
  const zone = await send('POST', `zones/${zoneId}/invite`);
  showDialog('A link for people outside your mesh', html`
    ${zone.link.includes('invite=') && html`<p class="note warn">It reveals this node’s id and addresses, and new readers can connect with it for seven days.</p>`}
    <${CurrentLink} zone=${zone} inviting />`);
}

/** @param {Api.Zone} zone */
const isOnWeb = zone => zone.link.startsWith('https:');

/** @param {string} url */
const webWarning = url => `Browser readers are not anonymous, and whoever controls ${new URL(url).host} can serve code that steals the key.`;

/** @param {Api.Zone} zone */
async function putOnWeb({ zoneId }) {
  const { url } = await send('POST', 'mirrors/web');
  const question = html`<p>It will open on any phone or computer, with nothing installed.</p><p>${webWarning(url)}</p><${KeyBypassed} />`;
  if (await showDialog('Make this link open in browsers?', question, { id: 'question', confirm: 'Make browser link' })) {
    showLink('A link for browsers', await send('PUT', `zones/${zoneId}/web`));
  }
}

/** @param {Api.Zone} zone */
async function takeOffWeb({ zoneId }) {
  await send('DELETE', `zones/${zoneId}/web`);
  closeDialog();
}

/** @param {{zone: Api.Zone}} props */
function SwitchOff({ zone: { mirrors, warnings } }) {
  const tickets = usePoll(() => list('mirrors'), 'mirrors', MIRRORS_POLL_MILLIS)?.items;
  if (!tickets || mirrors.length === 0) return null;
  if (mirrors.every(node => tickets.some(each => each.node === node && each.reached && each.quotaBytes === 0))) {
    return html`<p class="state warn">Your ticket has been revoked, so the mirror may delete its copy at any time. Keep this machine on, or add another mirror.</p>`;
  }
  return warnings.length === 0 && html`<p>This machine may be switched off.</p>`;
}

/**
 * A dialog is rendered apart from its view, so it asks for the zone's state by itself. The node does not store an inviting link.
 * @param {{zone: Api.Zone, inviting?: boolean}} props
 */
function CurrentLink({ zone, inviting }) {
  const { value } = useOutcome(`zones/${zone.zoneId}`);
  return html`<${ShareLink} zone=${{ ...zone, ...value, ...inviting && { link: zone.link, reach: zone.reach } }} inviting=${inviting} />`;
}

/**
 * @param {string} title
 * @param {Api.Zone} zone
 */
export const showLink = (title, zone) => void showDialog(title, html`<${CurrentLink} zone=${zone} />`);

/** @param {{zone: Api.Zone, inviting?: boolean, children?: unknown}} props children: more buttons */
export const ShareLink = ({ zone, inviting, children }) => html`
  ${inviting && html`<${Readers} reach=${zone.reach} />`}
  <${SecretText} text=${zone.link} noun="link">
    ${!inviting && zone.reach === 'mesh' && html`<${Action} label="Invite outsiders" work=${() => invite(zone)} />`}
    ${isOnWeb(zone)
      ? html`<${Action} label="Take off the web" work=${() => takeOffWeb(zone)} />`
      : zone.state === 'mirrored' && html`<${Action} label="For browsers" work=${() => putOnWeb(zone)} />`}
    ${children}
  <//>
  <div class="quiet">
    ${isOnWeb(zone)
      ? html`<p class="state good">Anybody who has the link can open it in a browser.</p><p class="state warn">${webWarning(zone.link)}</p><${KeyBypassed} />`
      : !inviting && html`<${Readers} reach=${zone.reach} />`}
    <${Availability} zone=${zone} />
    ${zone.state === 'placing' && html`<p>The link gives these files once that is done. Keep the node running; you may close this page.</p>`}
    ${zone.state === 'local' && html`
      <p><a href="#mirrors" onClick=${() => closeDialog()}>Add a mirror</a> to keep it online while this machine is off.</p>`}
    ${zone.state === 'mirrored' && html`<${SwitchOff} zone=${zone} />`}
    <p>${zone.anonymity}</p>
  </div>`;
