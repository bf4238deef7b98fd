import { html } from '../libraries.js';
import { Action } from './action.js';
import { showDialog } from './dialog.js';

/** @typedef {string | (string | false | null | undefined)[]} Consequence has a paragraph for each text */

/**
 * @param {string} title
 * @param {Consequence} consequence
 * @param {string} confirm labels the button that agrees
 */
export const ask = (title, consequence, confirm) =>
  showDialog(title, [consequence].flat().map(text => text && html`<p>${text}</p>`), { id: 'question', confirm });

/**
 * An action that cannot be undone, and asks first. The question names all that will be lost, and may look that up.
 * @param {{label: string, about: string, consequence: Consequence | (() => Promise<Consequence>), work: () => unknown, harmless?: boolean}} props
 */
export function ConfirmedAction({ label, about, consequence, work, harmless }) {
  const agrees = async () => ask(`${label} ${about}?`, typeof consequence === 'function' ? await consequence() : consequence, label);
  return html`<${Action} label=${label} about=${about} kind=${harmless ? undefined : 'danger'} work=${async () => await agrees() && work()} />`;
}
