import { ApiError, isKeyName, KEY_PARAMETER, PAGE_HEADER, storeKey } from './api.js';
import { html } from './libraries.js';
import { closeDialog, showDialog } from './ui/dialog.js';
import { Field } from './ui/field.js';
import { Form } from './ui/form.js';

const SIGN_OUT_MILLIS = 5000;
const OUTDATED = 'Its token is outdated or incomplete, or belongs to another node. Run “mesh page” to get a new address.';

/**
 * Sends the token in the body, because a URL would reach the browser's history and a proxy's log.
 * @param {Record<string, string>} fields
 */
async function signIn({ token }) {
  const headers = { 'Content-Type': 'application/json' };
  const answer = await fetch('login', { method: 'POST', headers, body: JSON.stringify({ token }) });
  if (!answer.ok) throw new ApiError(answer.status, await answer.json().catch(() => null));
  storeKey(answer.headers.get(PAGE_HEADER));
}

/** A frozen node would never finish the reload, so the page first hides all that it shows. */
function blank() {
  const notice = Object.assign(document.createElement('main'), { id: 'signed-out', textContent: 'You are signed out.' });
  document.body.replaceChildren(notice);
}

/** The cookie is useless without the key, so this works even if the node does not answer. The reload leaves no link in the page's memory. */
export async function signOut() {
  storeKey(null);
  blank();
  const answer = await fetch('login', { method: 'DELETE', signal: AbortSignal.timeout(SIGN_OUT_MILLIS) }).catch(() => undefined);
  if (answer) location.reload();
}

/**
 * Follows a sign-out in another tab.
 * @param {StorageEvent} event
 */
export function followSignOut({ key, newValue }) {
  if (!isKeyName(key) || newValue !== null) return;
  blank();
  location.reload();
}

/** @param {string} reason */
const explainRefusal = reason => void showDialog('That address did not sign you in', html`<p>${reason}</p>`, { id: 'notice' });

/** Stores and removes the key with which the node redirects the address from “mesh page”. */
export function takeKeyFromQuery() {
  const key = new URLSearchParams(location.search).get(KEY_PARAMETER);
  if (!key?.match(/^[0-9a-f]{64}$/)) return;
  storeKey(key);
  history.replaceState(null, '', location.pathname + location.hash);
}

/** Uses and removes a token in the URL's fragment, which browsers never send. The node redirects an outdated address to #refused. */
export async function signInFromFragment() {
  const fields = new URLSearchParams(location.hash.slice(1));
  const token = fields.get('token');
  if (token === null && !fields.has('refused')) return;
  history.replaceState(null, '', location.pathname);
  if (token === null) {
    explainRefusal(OUTDATED);
    return;
  }
  await signIn({ token }).then(
    () => closeDialog('notice'),
    error => explainRefusal(error.status === 401 ? OUTDATED : 'The node does not answer. Open the address again when it runs.'));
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
