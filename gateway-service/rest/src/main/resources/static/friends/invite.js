import { send } from '../api.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { KeyNeeded } from '../ui/closed-note.js';
import { showDialog } from '../ui/dialog.js';
import { Panel } from '../ui/panel.js';
import { SecretText } from '../ui/secret-text.js';

async function invite() {
  const { uri, warning } = await send('POST', 'invitations');
  showDialog('An invitation to this node', html`
    ${warning && html`<p class="note warn">${warning}</p>`}
    <${KeyNeeded} noun="invitation" />
    <p>Your friend pastes it under Friends on their own page.</p>
    <${SecretText} text=${uri} noun="invitation" />`);
}

export const Invite = () => html`
  <${Panel} id="invite" title="Invite a friend"
    hint="Links work among the nodes of one mesh, and an invitation brings a friend into yours. It reveals this node’s network addresses.">
    <div class="buttons"><${Action} kind="primary" label="Create invitation" work=${invite} /></div>
  <//>`;
