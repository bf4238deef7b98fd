import { html } from '../libraries.js';
import { Field } from './field.js';

/** @param {KeyboardEvent & {currentTarget: HTMLTextAreaElement}} event */
function submitOnEnter(event) {
  if (event.key !== 'Enter' || event.isComposing) return;
  event.preventDefault();
  event.currentTarget.form?.requestSubmit();
}

/**
 * A field that keeps pasted line breaks, which the node needs to rejoin a link that a mail has wrapped.
 * @param {{label: string, name: string, placeholder?: string}} props
 */
export const PasteField = props => html`<${Field} tag="textarea" rows="1" enterkeyhint="go" required onKeyDown=${submitOnEnter} ...${props} />`;
