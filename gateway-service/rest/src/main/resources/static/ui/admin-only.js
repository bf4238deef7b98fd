import { html } from '../libraries.js';
import { Panel } from './panel.js';

/** Stands in for a view that holds links. */
export const AdminOnly = () => html`
  <${Panel} title="You are signed in with the read-only token">
    <p>With this token, you cannot see links, names or files, or change anything. <a href="#operator">See how the node is doing</a>, or
      run <code>mesh page</code> on the node’s machine to sign in with the admin token.</p>
  <//>`;
