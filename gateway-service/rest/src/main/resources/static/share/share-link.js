import { size } from '../format.js';
import { html } from '../libraries.js';
import { closeDialog } from '../ui/dialog.js';
import { SecretText } from '../ui/secret-text.js';
import { Availability } from './availability.js';

/** @param {{zone: Api.Zone, children?: unknown}} props children: more buttons */
export const ShareLink = ({ zone, children }) => html`
  <${SecretText} text=${zone.link} noun="link">${children}<//>
  <div class="quiet">
    <${Availability} zone=${zone} />
    ${zone.state === 'placing' && html`<p>The link gives these files once that is done. Keep the node running; you may close this page.</p>`}
    ${zone.state === 'local' && html`
      <p><a href="#mirrors" onClick=${() => closeDialog()}>Add a mirror</a> to keep it online while this machine is off.</p>`}
    ${zone.retainedBytes > 0 && html`
      <p>${size(zone.retainedBytes)} of deleted content can still be read with the link; <code>mesh share --fresh</code> removes it.</p>`}
  </div>`;
