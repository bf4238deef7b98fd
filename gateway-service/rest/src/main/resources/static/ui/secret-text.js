import { html, useRef, useState } from '../libraries.js';
import { useLostFocus } from './focus.js';
import { QrCode } from './qr-code.js';

/**
 * A link, ticket or invitation to pass on: as text, as a QR code, and by the clipboard.
 * @param {{text: string, noun: string, children?: unknown}} props children: more buttons
 */
export function SecretText({ text, noun, children }) {
  const code = useRef(/** @type {HTMLElement | null} */ (null));
  const [outcome, setOutcome] = useState('');

  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      setOutcome('Copied');
    } catch {
      // A page of another machine has no clipboard without TLS.
      if (code.current) getSelection()?.selectAllChildren(code.current);
      setOutcome('Selected: copy it now');
    }
  }

  return html`
    <div class="secret">
      <${QrCode} key=${text} text=${text} label="The ${noun} as a QR code" />
      <div class="stack">
        <code ref=${code} class="whole" tabindex="0" translate=${false}>${text}</code>
        <div class="buttons">
          <button type="button" class="primary" aria-live="polite" ref=${useLostFocus()} onClick=${copy} onBlur=${() => setOutcome('')}>
            ${outcome || `Copy ${noun}`}
          </button>
          ${children}
        </div>
      </div>
    </div>`;
}
