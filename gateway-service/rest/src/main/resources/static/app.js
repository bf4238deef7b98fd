// The page's frame. The URL's fragment names the view, or brings a token that is removed at once.

import { ApiError, send } from './api.js';
import { nameNodes } from './format.js';
import { FriendsView } from './friends/friends-view.js';
import { Health } from './health.js';
import { html, render, useEffect, useLayoutEffect, useRef, useState } from './libraries.js';
import { Login, signInFromFragment } from './login.js';
import { MirrorsView } from './mirrors/mirrors-view.js';
import { NamesView } from './names/names-view.js';
import { OperatorView } from './operator/operator-view.js';
import { usePoll } from './polling.js';
import { ReleasesView } from './releases/releases-view.js';
import { ShareView } from './share/share-view.js';

// A frozen node accepts the request and never answers, whereas a busy layer delays the status by ten seconds at most.
const STATUS_TIMEOUT_MILLIS = 15_000;

const VIEWS = [
  { hash: '#share', title: 'Share', View: ShareView },
  { hash: '#releases', title: 'Releases', View: ReleasesView },
  { hash: '#names', title: 'Names', View: NamesView },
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
  useLayoutEffect(() => addEventListener('hashchange', () => setHash(location.hash)), []);
  const [name, part] = (hash || first.current).split('/');
  const view = VIEWS.find(each => each.hash === name) ?? VIEWS[0];
  useEffect(() => { document.title = `${view.title} · Sovereign Mesh`; }, [view]);
  return { view, part };
}

function useConnection() {
  const status = useRef(/** @type {Api.Status | undefined} */ (undefined));
  return usePoll(async () => {
    try {
      const signal = AbortSignal.timeout(STATUS_TIMEOUT_MILLIS);
      status.current = await send('GET', 'status', undefined, signal);
      nameNodes((await send('GET', 'peer-names', undefined, signal)).items);
      return { state: 'up', status: status.current };
    } catch (error) {
      return { state: error instanceof ApiError && error.status === 401 ? 'signed-out' : 'down', status: status.current };
    }
  }, 'status');
}

function App() {
  const { state, status } = useConnection() ?? {};
  const { view, part } = useView(status);
  if (state === 'signed-out') return html`<${Login} />`;
  const sharing = view.View === ShareView;
  // The first view stays mounted, so that its upload and downloads go on behind the others.
  return html`
    <header>
      <h1><img src="icon.svg" alt="" width="28" height="28" />Sovereign Mesh</h1>
      <nav aria-label="Views">
        ${VIEWS.map(each => html`<a href=${each.hash} aria-current=${each === view ? 'page' : null}>${each.title}</a>`)}
      </nav>
    </header>
    <main>
      <${Health} status=${status} down=${state === 'down'} />
      <div hidden=${!sharing}>${status && html`<${ShareView} />`}</div>
      ${status && !sharing && html`<${view.View} status=${status} part=${part} />`}
    </main>`;
}

addEventListener('hashchange', signInFromFragment);
signInFromFragment().then(() => render(html`<${App} />`, /** @type {HTMLElement} */ (document.getElementById('app'))));
