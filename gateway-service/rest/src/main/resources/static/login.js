import { ApiError } from './api.js';
import { html } from './libraries.js';
import { Field } from './ui/field.js';
import { Form } from './ui/form.js';

/**
 * Sends the token in the body, because a URL would reach the browser's history and a proxy's log.
 * @param {Record<string, string>} fields
 */
async function signIn({ token }) {
  const headers = { 'Content-Type': 'application/json' };
  const answer = await fetch('login', { method: 'POST', headers, body: JSON.stringify({ token }) });
  if (!answer.ok) throw new ApiError(answer.status, await answer.json().catch(() => null));
}

/** Uses and removes a token in the URL's fragment, which browsers never send. If the token is wrong, the page asks for another. */
export async function signInFromFragment() {
  const token = new URLSearchParams(location.hash.slice(1)).get('token');
  if (token === null) return;
  history.replaceState(null, '', location.pathname);
  await signIn({ token }).catch(() => undefined);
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
