import { isAdmin } from '../api.js';
import { html } from '../libraries.js';
import { Invite } from './invite.js';
import { Join } from './join.js';
import { LinkedNodes } from './linked-nodes.js';

/** @param {{status: Api.Status}} props */
export const FriendsView = ({ status }) => html`
  <div class="stack view">
    ${isAdmin() && html`<div class="columns"><${Invite} /><${Join} /></div>`}
    <${LinkedNodes} self=${status.onionAddress} />
  </div>`;
