import { size } from '../format.js';
import { html } from '../libraries.js';
import { Action } from './action.js';
import { useLostFocus } from './focus.js';

/**
 * Without a total, the bar only shows activity.
 * @param {{label: string, doneBytes?: number, totalBytes?: number, onCancel?: () => unknown}} props
 */
export const Progress = ({ label, doneBytes = 0, totalBytes, onCancel }) => html`
  <div class="progress" tabindex="-1" ref=${useLostFocus()}>
    <label>
      <span>${label}</span>
      ${totalBytes
        ? html`<span class="quiet">${size(doneBytes)} of ${size(totalBytes)}</span><progress max=${totalBytes} value=${doneBytes} />`
        : html`<progress key="unknown" />`}
    </label>
    ${onCancel && html`<${Action} label="Cancel" work=${onCancel} />`}
  </div>`;
