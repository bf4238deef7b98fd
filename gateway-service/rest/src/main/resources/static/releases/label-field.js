import { html } from '../libraries.js';
import { Field } from '../ui/field.js';
import { textOf } from './dialog-form.js';

/**
 * The pattern keeps a link that was pasted by mistake out of the request's URL. The node checks the rest.
 * @param {{label?: string, initial?: string, readonly?: boolean, known?: string[]}} props
 */
export const LabelField = ({ label = 'Label and zone', initial = '', readonly, known = [] }) => html`
  <${Field} label=${label} name="label" required readonly=${readonly} defaultValue=${initial} placeholder="stable.shop" list="known-labels"
    pattern=${'\\s*[\\w\\-]{1,63}\\.[\\w\\-]{1,32}\\s*'} title="Write a label, a dot and a short name for the zone, as in stable.shop" />
  <datalist id="known-labels">${known.map(name => html`<option value=${name} />`)}</datalist>`;

/** @param {FormData} fields */
export const labelOf = fields => textOf(fields, 'label').toLowerCase();

/** @param {string} name is LABEL.ZONE */
export const zoneOf = name => name.split('.')[1];
