import { ApiError, send } from '../api.js';
import { html } from '../libraries.js';
import { Action } from '../ui/action.js';
import { closeDialog, showDialog } from '../ui/dialog.js';

const LOOPBACK_HOSTS = ['127.0.0.1', 'localhost', '[::1]'];

/**
 * Opens a site, or the listing of a folder, in a tab and an origin of its own.
 * @param {{target: string, otherwise?: string | null, about: string}} props otherwise is opened if the node refuses the target
 */
export function OpenSite({ target, otherwise, about }) {
  async function openSite() {
    const { url } = await send('POST', 'sites', { target }).catch(error => {
      if (!otherwise || !(error instanceof ApiError)) throw error;
      return send('POST', 'sites', { target: otherwise });
    });
    const local = LOOPBACK_HOSTS.includes(location.hostname);
    // After a slow lookup the click no longer counts, and the browser would block the tab.
    if (local && navigator.userActivation.isActive) {
      open(url, '_blank', 'noopener,noreferrer');
      return;
    }
    showDialog(about, html`
      ${!local && html`<p>Sites open only on the node’s own machine, or through an ssh tunnel to its port ${new URL(url).port}.</p>`}
      <p><a class="button primary" href=${url} target="_blank" rel="noopener noreferrer" onClick=${() => closeDialog()}>Open in a new tab</a></p>`);
  }
  return html`<${Action} label="Open" about="${about} in a new tab" work=${openSite} />`;
}
