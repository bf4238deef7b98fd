import { html } from '../libraries.js';
import { Action } from './action.js';
import { showDialog } from './dialog.js';

/**
 * An action that cannot be undone, and asks first.
 * @param {{label: string, about: string, consequence: string, work: () => unknown}} props
 */
export function ConfirmedAction({ label, about, consequence, work }) {
  const ask = () => showDialog(`${label} ${about}?`, html`<p>${consequence}</p>`, { id: 'question', confirm: label });
  return html`<${Action} label=${label} about=${about} kind="danger" work=${async () => await ask() && work()} />`;
}
