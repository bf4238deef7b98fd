import { get, send } from '../api.js';
import { brief, nameOf, size } from '../format.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { ConfirmedAction } from '../ui/confirmed-action.js';
import { withControls } from '../ui/controls.js';
import { closeDialog, showDialog } from '../ui/dialog.js';
import { Facts } from '../ui/facts.js';
import { Field } from '../ui/field.js';
import { Form } from '../ui/form.js';

/** @param {Api.Peer} peer */
async function explain({ onionAddress: address, channel, bytesIn, bytesOut }) {
  /** @type {[Api.Link, Api.Trust & {reasons: string[]}, Api.Page<{onionAddress: string}>]} */
  const [link, trust, bans] = await Promise.all([get(`peers/${address}/link`), get(`trust/${address}`), get('bans')]);
  const banned = bans.items.some(ban => ban.onionAddress === address);
  /** @param {Record<string, string>} fields */
  const rename = ({ name }) =>
    (name.trim() ? send('PUT', `peer-names/${address}`, { name }) : send('DELETE', `peer-names/${address}`)).then(() => closeDialog());
  showDialog(`Node ${brief(address)}`, html`
    <${Facts} of=${{
      address,
      link: banned ? 'You have banned this node.' : withControls(`${link.sentence} ${link.remedy}`),
      'discovered through': channel,
      traffic: `${size(bytesIn ?? 0)} in, ${size(bytesOut ?? 0)} out`,
      trust: `${trust.verdict}, ${trust.score.toFixed(3)}`,
    }} />
    ${trust.reasons.map(reason => html`<p>${withControls(reason)}</p>`)}
    <${Form} id="node-name" label="Save name" work=${rename}>
      <${Field} label="Your name for this node" name="name" maxlength="32" defaultValue=${nameOf(address) ?? ''} />
    <//>
    <${banned ? Action : ConfirmedAction} label=${banned ? 'Unban' : 'Ban'} about=${brief(address)}
      consequence="Your node closes its connection to that node, and refuses new ones until you press Unban."
      work=${() => send(banned ? 'DELETE' : 'PUT', `bans/${address}`).then(() => closeDialog())} />`);
}

/**
 * A button that shows why a node is linked and trusted, or not.
 * @param {{label: string, peer: Api.Peer}} props
 */
export const PeerDetails = ({ label, peer }) => html`<${Action} readOnly label=${label} about=${brief(peer.onionAddress)} work=${() => explain(peer)} />`;
