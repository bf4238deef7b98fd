// The page's frame. The URL's fragment names the view, or brings a token that is removed at once.

import { ApiError, isAdmin, send } from './api.js';
import { nameNodes } from './format.js';
import { FriendsView } from './friends/friends-view.js';
import { Health, outageOf, STATUS_TIMEOUT_MILLIS } from './health.js';
import { html, render, useEffect, useLayoutEffect, useRef, useState } from './libraries.js';
import { followSignOut, Login, signInFromFragment, signOut, takeKeyFromQuery } from './login.js';
import { MirrorsView } from './mirrors/mirrors-view.js';
import { NamesView } from './names/names-view.js';
import { OperatorView } from './operator/operator-view.js';
import { usePoll } from './polling.js';
import { ReleasesView } from './releases/releases-view.js';
import { ShareView } from './share/share-view.js';
import { Action } from './ui/action.js';
import { closeDialog } from './ui/dialog.js';

const VIEWS = [
  { hash: '#share', title: 'Share', View: ShareView, adminOnly: true },
  { hash: '#releases', title: 'Releases', View: ReleasesView },
  { hash: '#names', title: 'Names', View: NamesView, adminOnly: true },
  { hash: '#mirrors', title: 'Mirrors', View: MirrorsView },
  { hash: '#friends', title: 'Friends', View: FriendsView },
  { hash: '#operator', title: 'Operator', View: OperatorView },
];

/**
 * A node of several processes runs under Compose or Helm, so its page opens with the operator's view.
 * @param {Api.Status} [status]
 */
function useView(status) {
  const first = useRef('');
  if (status) first.current ||= status.processes.length > 1 ? '#operator' : '#share';
  const [hash, setHash] = useState(location.hash);
  useLayoutEffect(() => addEventListener('hashchange', event => {
    // The Back button must not change the view behind a form, or discard what the user has typed there.
    if (document.querySelector('#release-form[open]')) history.pushState(null, '', event.oldURL);
    setHash(location.hash);
  }), []);
  const [name, part] = (hash || first.current).split('/');
  const view = VIEWS.find(each => each.hash === name) ?? VIEWS[0];
  useEffect(() => { document.title = `${view.title} · Sovereign Mesh`; }, [view]);
  return { view, part };
}

/** @returns {{status?: Api.Status, answeredAtMillis?: number, outage?: import('./health.js').Outage, signedOut?: boolean} | undefined} */
function useConnection() {
  const last = useRef({});
  return usePoll(async () => {
    try {
      const signal = AbortSignal.timeout(STATUS_TIMEOUT_MILLIS);
      const [status, names] = await Promise.all(['status', 'peer-names'].map(path => send('GET', path, undefined, signal)));
      nameNodes(names.items);
      return last.current = { status, answeredAtMillis: Date.now() };
    } catch (error) {
      return error instanceof ApiError && error.status === 401 ? { signedOut: true } : { ...last.current, outage: outageOf(error) };
    }
  }, 'status');
}

const ReadOnlyNote = () => html`
  <p id="read-only" class="note">
    This session is read-only, so the page offers no changes. Run <code>mesh page</code> on the node’s machine to sign in with the admin token.
  </p>`;

function App() {
  const { status, answeredAtMillis, outage, signedOut } = useConnection() ?? {};
  const { view, part } = useView(status);
  useLayoutEffect(() => {
    if (signedOut) ['details', 'question', 'release-form'].forEach(id => closeDialog(id));
  }, [signedOut]);
  if (signedOut) return html`<${Login} />`;
  const sharing = view.View === ShareView;
  // The first view stays mounted, so that its upload and downloads go on behind the others.
  return html`
    <header>
      <h1><img src="icon.svg" alt="" width="28" height="28" />Sovereign Mesh</h1>
      <nav aria-label="Views">
        ${VIEWS.map(each => html`<a href=${each.hash} aria-current=${each === view ? 'page' : null}>${each.title}</a>`)}
      </nav>
      <${Action} readOnly label="Sign out" work=${signOut} />
    </header>
    <main>
      <${Health} status=${status} outage=${outage} answeredAtMillis=${answeredAtMillis} />
      ${status && !isAdmin() && !view.adminOnly && html`<${ReadOnlyNote} />`}
      <div id="view" class=${outage ? 'stale' : ''}>
        <div hidden=${!sharing}>${status && html`<${ShareView} />`}</div>
        ${status && !sharing && html`<${view.View} status=${status} part=${part} answers=${!outage} />`}
      </div>
    </main>`;
}

takeKeyFromQuery();
addEventListener('hashchange', signInFromFragment);
addEventListener('storage', followSignOut);
signInFromFragment().then(() => render(html`<${App} />`, /** @type {HTMLElement} */ (document.getElementById('app'))));
