import { ApiError } from './api.js';
import { html } from './libraries.js';
import { Field } from './ui/field.js';
import { Form } from './ui/form.js';

/**
 * Without a navigation, which would put the token into the history.
 * @param {Record<string, string>} fields
 */
async function signIn({ token }) {
  const answer = await fetch(`login?${new URLSearchParams({ token })}`);
  if (!answer.ok) throw new ApiError(answer.status, await answer.json().catch(() => null));
}

export const Login = () => html`
  <main id="login">
    <h1><img src="icon.svg" alt="" width="28" height="28" />Sovereign Mesh</h1>
    <section>
      <h2>This page needs the node’s token</h2>
      <p>On the machine that runs the node, <code>mesh page</code> prints an address that signs you in automatically.
        Or paste the token from <code>gateway/admin-token</code> in the node’s data folder.</p>
      <${Form} readOnly label="Sign in" work=${signIn}><${Field} label="Token" name="token" type="password" required /><//>
    </section>
  </main>`;
